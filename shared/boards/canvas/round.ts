import * as v from 'valibot';
import { PHASE_ORDER, type Phase } from '#shared/round/phases.ts';
import { TaskProgress } from './regions/model.ts';
import { SIZE_MIN, type Sizing } from './sizing.ts';

const Whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** In the optional `drop-out`, students switch their own nodes off. */
export type CanvasPhase = Exclude<Phase, 'design'>;
const CANVAS_PHASES = PHASE_ORDER.filter((phase) => phase !== 'design');

/** Where a class is with its canvas, as it is stored and published. The strokes themselves are in the recordings. */
export const CanvasRound = v.strictObject({
  phase: v.picklist(CANVAS_PHASES),
  /** Numbered through the whole class, so that a late stroke never lands in another act. */
  picture: v.strictObject({ number: Whole, size: Whole }),
  /** Strokes per painter. */
  budget: Whole,
  isHidden: v.boolean(),
  /** Bots paint at the nodes that have no student. */
  hasBots: v.boolean(),
  /** For one student among bots: in a partition, they wait for the student, and one paints the same cells. */
  hasRival: v.optional(v.boolean()),
  /** The numbers of this act's earlier pictures that were hidden when the class moved on. */
  hiddenPictures: v.optional(v.array(Whole)),
  /** Rivals for a cell know each other only by their nodes. */
  areNamesHidden: v.optional(v.boolean()),
  /** A node was down during the warm-up, which can therefore be revealed without a cut. */
  hadCrash: v.optional(v.boolean()),
  /** The phase `drop-out` is over, but its nodes have yet to be switched on again. */
  needsRestart: v.optional(v.boolean()),
  /** In Three regions, unless the class warms up or cuts freely. */
  task: v.optional(TaskProgress),
});
export type CanvasRound = v.InferOutput<typeof CanvasRound>;

/** What a round on the canvas has beyond those of every board. `size`: of its picture. */
export type CanvasState = Omit<CanvasRound, 'phase' | 'picture' | 'hasBots' | 'hadCrash'> & {
  readonly size: number;
};

export const LOBBY: CanvasRound = {
  phase: 'lobby',
  picture: { number: 0, size: SIZE_MIN },
  budget: 0,
  isHidden: false,
  hasBots: true,
};

/** Painting goes on for as long as the drop-out step lasts, so its picture needs room. */
const DROP_OUT_SIZE_MIN = 14;

export function withNewPicture(
  round: CanvasRound,
  phase: CanvasPhase,
  { size, budget }: Sizing,
): CanvasRound {
  return {
    ...round,
    phase,
    picture: {
      number: round.picture.number + 1,
      size: phase === 'drop-out' ? Math.max(size, DROP_OUT_SIZE_MIN) : size,
    },
    // On a healthy network, the cells that the stencils share are painted only once.
    budget: phase === 'warm-up' ? Math.ceil(budget / 2) : budget,
    isHidden: false,
  };
}

/** In `drop-out`, a node can be switched once in this time, so that the class sees each switch. Real milliseconds. */
export const SWITCH_EVERY_MS = 3000;

export function isMerging(phase: Phase): boolean {
  return phase === 'merge' || phase === 'auto-merge';
}

/** The numbers of an act's hidden pictures. One that was hidden when the class moved on stays hidden. */
export function hiddenPicturesOf({ picture, isHidden, hiddenPictures = [] }: CanvasRound): number[] {
  return isHidden ? [...hiddenPictures, picture.number] : hiddenPictures;
}

export function isPictureHidden(round: CanvasRound, number: number): boolean {
  return hiddenPicturesOf(round).includes(number);
}
