import * as v from 'valibot';
import type { Fate } from '../analysis/fates/model.ts';
import type { CanvasRound } from '../canvas/round.ts';
import type { Answer } from '../canvas/strokes.ts';
import { Count, Deep, type Contract } from './event.ts';
import { Reply } from './refusals.ts';

/** What became of one of a student's strokes. */
export type OwnStroke = {
  readonly cell: number;
  readonly answer: Answer;
  readonly fate: Fate;
  /** The cell's values now. */
  readonly versions: readonly string[];
  /** The group of somebody else who was promised the cell, if anybody was. */
  readonly rival: string | null;
};

/** A conflicting cell that a student is asked to merge. `isRepeat`: two earlier merges of it disagreed. */
export type MergeTask = {
  readonly cell: number;
  readonly versions: readonly string[];
  readonly isRepeat: boolean;
};

export type PaintingView = Omit<CanvasRound, 'hasBots'> & {
  /** The end of the value of each of this student's strokes. */
  readonly painter: string;
  /** Null until the reveal. */
  readonly results: readonly OwnStroke[] | null;
  readonly merge: MergeTask | null;
};

/** A student's part in the shared canvas. */
export const PAINTING_EVENTS = {
  client: {
    paint: {
      roles: ['student'],
      schema: v.strictObject({ picture: Count, cell: Count }),
      reply: Reply({}),
      limit: { perSecond: 10, burst: 30 },
      text: "Sends a `reserve` of a cell to the student's node. Cells count from 0, row by row. Repeating it has no effect. Refused outside the grid, the round or the student's budget.",
    },
    'merge-cell': {
      roles: ['student'],
      schema: v.strictObject({ picture: Count, cell: Count, keep: v.string() }),
      reply: Reply({}),
      limit: { perSecond: 2, burst: 10 },
      text: 'Merges the cell that `painting` has handed to the student, keeping one of its versions.',
    },
  },
  server: {
    painting: {
      roles: ['student'],
      schema: v.strictObject({ act: Count, painting: Deep<PaintingView>() }),
      text: "In an act with the canvas: the round, after the reveal the fates of the student's own strokes, and a cell to merge.",
    },
  },
} as const satisfies Contract;
