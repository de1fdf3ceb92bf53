import { authorOf, type Cells, type Picture } from '#shared/boards/canvas/picture.ts';
import {
  hasError,
  isDelayed,
  longestWaitInSeconds,
  strokesIn,
  type Answer,
} from '#shared/boards/canvas/strokes.ts';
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

/** The most pressing thing to say about a student's strokes. */
export type StrokeSummary = {
  readonly kind: 'sending' | 'waiting' | 'error' | 'contested' | 'waited' | 'taken' | 'yours';
  readonly count: number;
  readonly seconds: number;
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

/** The cells that were promised to this painter, but in which the node now holds somebody else's stroke. */
export function contestedCells(strokes: readonly ToldStroke[], cells: Cells, painter: string): number[] {
  return strokes
    .filter(
      ({ answer, cell }) =>
        answer === 'yours' && cells[cell]?.some((value) => authorOf(value).painter !== painter),
    )
    .map(({ cell }) => cell);
}

/** An error or a wait is told only until a later answer comes. Null before the first stroke. */
export function summarize(
  strokes: readonly ToldStroke[],
  contested: readonly number[],
): StrokeSummary | null {
  const summary = (
    kind: StrokeSummary['kind'],
    matches: (stroke: ToldStroke) => boolean,
  ): StrokeSummary | null => {
    const some = strokes.filter(matches);
    return some.length === 0 ? null : { kind, count: some.length, seconds: longestWaitInSeconds(some) };
  };
  const isWaiting = ({ answer }: ToldStroke): boolean => answer === 'waiting';
  const isStuck = strokes.some((stroke) => isWaiting(stroke) && stroke.waitedMs > 0);
  const unanswered = summary(isStuck ? 'waiting' : 'sending', isWaiting);
  const latest = [...strokes].sort((a, b) => (a.answeredAt ?? 0) - (b.answeredAt ?? 0)).at(-1);
  if (unanswered !== null || latest === undefined) return unanswered;
  if (hasError(latest)) return summary('error', hasError);
  const kind = latest.answer === 'taken' ? 'taken' : 'yours';
  return (
    summary('contested', ({ cell }) => contested.includes(cell)) ??
    summary('waited', (stroke) => stroke === latest && stroke.waitedMs > 0) ??
    summary(kind, ({ answer }) => answer === kind)
  );
}
