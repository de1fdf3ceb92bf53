import type { Picture } from '#shared/boards/canvas/picture.ts';
import { hasError, isDelayed, strokesIn, type Answer } from '#shared/boards/canvas/strokes.ts';
import type { OwnNodeView } from '../../node/own-node-view.ts';

/** One of this student's strokes, as far as their node has told them. Times are virtual. */
export type ToldStroke = {
  readonly cell: number;
  readonly answer: Answer;
  readonly sentAt: number;
  readonly answeredAt: number | null;
  /** 0 if it was served at once. */
  readonly waitedMs: number;
  /** The database's own words. */
  readonly error: string | null;
};

/** Oldest first. `sent`: the cells that the page has sent, some of which may not have reached the node yet. */
export function ownStrokesOf(
  { history, now }: OwnNodeView,
  { picture, painter }: { readonly picture: Picture; readonly painter: string },
  sent: readonly number[],
): ToldStroke[] {
  const recorded = strokesIn(history, picture)
    .filter((stroke) => stroke.painter === painter)
    .map((stroke): ToldStroke => {
      const { invoked, returned, error } = stroke.operation;
      const waitedMs = isDelayed(stroke, now) || hasError(stroke) ? (returned ?? now) - invoked : 0;
      return {
        cell: stroke.cell,
        answer: stroke.answer,
        sentAt: invoked,
        answeredAt: returned,
        waitedMs,
        error,
      };
    });
  const unrecorded = sent
    .filter((cell) => !recorded.some((stroke) => stroke.cell === cell))
    .map((cell): ToldStroke => ({
      cell,
      answer: 'waiting',
      sentAt: now,
      answeredAt: null,
      waitedMs: 0,
      error: null,
    }));
  return [...recorded, ...unrecorded];
}
