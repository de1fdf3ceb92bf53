import * as v from 'valibot';
import { CANVAS_SETUPS, canvasSetupOf, type CanvasSetup, type SetupCluster } from './setups.ts';

/** The steps of the live class, in the order of play: its three set-ups, and the comparison. */
export const PAINTING_STEPS = ['quorum-loss', 'split-brain', 'merge', 'compare'] as const;
export type PaintingStep = (typeof PAINTING_STEPS)[number];

export const OrderedSteps = v.pipe(
  v.array(v.picklist(PAINTING_STEPS)),
  v.transform((chosen) => PAINTING_STEPS.filter((step) => chosen.includes(step))),
);

/** The steps that a class plays. The comparison replays the last round, so it needs one. */
export const PaintingSteps = v.pipe(
  OrderedSteps,
  v.check((steps) => steps.some((step) => step !== 'compare'), 'must include at least one round'),
);
/** Wherever they are missing, the class plays all steps. */
export type PaintingSteps = v.InferOutput<typeof PaintingSteps>;

/** The rounds among the steps, in the order of play. */
export function roundsOf(steps: readonly PaintingStep[] = PAINTING_STEPS): CanvasSetup[] {
  return CANVAS_SETUPS.filter(({ id }) => steps.includes(id));
}

/** A round's place among those that the class plays, from 1. Null for any other set-up. */
export function roundPlaceOf(
  setup: string,
  steps: readonly PaintingStep[] | undefined,
): { readonly number: number; readonly of: number } | null {
  const rounds = roundsOf(steps);
  const number = rounds.findIndex(({ id }) => id === setup) + 1;
  return number === 0 ? null : { number, of: rounds.length };
}

export function skipsRounds(steps: readonly PaintingStep[] | undefined): boolean {
  return roundsOf(steps).length < CANVAS_SETUPS.length;
}

export function hasComparison(steps: readonly PaintingStep[] = PAINTING_STEPS): boolean {
  return steps.includes('compare');
}

/** Null after the last round, and for any other cluster. */
export function nextSetupAfter(cluster: SetupCluster, steps: PaintingSteps | undefined): CanvasSetup | null {
  const rounds = roundsOf(steps);
  const index = rounds.findIndex((round) => round === canvasSetupOf(cluster));
  return index < 0 ? null : (rounds[index + 1] ?? null);
}

/** Why a class cannot begin with this set-up; null if it can. */
export function stepsProblem(setup: string | undefined, steps: PaintingSteps | undefined): string | null {
  return steps === undefined || steps.some((step) => step === setup)
    ? null
    : 'steps: they must include `setup`, which must be a round of the live class';
}
