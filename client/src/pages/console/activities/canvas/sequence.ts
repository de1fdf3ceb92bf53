import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { revealedResultOf } from '#shared/boards/canvas/final-result.ts';
import { hasComparison, nextSetupAfter } from '#shared/boards/canvas/painting-steps.ts';
import { resultOf, roundCatchUpOf } from '#shared/boards/canvas/results.ts';
import { CANVAS_SETUPS, type CanvasSetup } from '#shared/boards/canvas/setups.ts';
import { isComparison, stepOf } from '#shared/plans/rows.ts';
import type { CanvasCue, CanvasView } from '#shared/wire/canvas.ts';
import { startInSameGroups } from '../../panels/groups/group-count.ts';
import {
  catchUpStep,
  cutAction,
  healAction,
  sequenceContextOf,
  type Action,
  type CatchUpStep,
  type Cut,
  type Pause,
  type Perform,
  type SequenceContext,
} from '../round/sequence.ts';
import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
import { startRow } from '../../state/plan/start-row.ts';

export type CanvasContext = SequenceContext & {
  readonly canvas: CanvasView;
  readonly cue: (move: CanvasCue['move']) => Perform;
};

export type NextRound = Action<'next-round'> & { readonly setup: CanvasSetup };
export type MergeStep = Action<'merge'> | Action<'vote-rule'> | Action<'auto-merge'> | Pause<'merging'>;
export type ComparisonStep = Pause<'comparing'> | Action<'retry-comparison'> | Pause<'finished'>;

export type CanvasStep =
  | Action<'start'>
  | Action<'predict'>
  | Cut
  | Action<'heal'>
  | CatchUpStep
  | Action<'again'>
  | MergeStep
  | NextRound
  | Action<'compare'>
  | ComparisonStep;

/** Null while the class's state is on its way. */
export function canvasContextOf(clusterConsole: ClusterConsole): CanvasContext | null {
  const { canvas, cues } = clusterConsole.classroom;
  const context = sequenceContextOf(clusterConsole);
  if (context === null || canvas === null) return null;
  return { ...context, canvas, cue: (move) => () => cues.canvas(move, canvas.picture.number) };
}

/** Leads through the live class's rounds to their comparison, as far as the teacher has chosen them. */
export function canvasSequence(context: CanvasContext): CanvasStep {
  const { clusterConsole, canvas, simulation, cue } = context;
  if (isPartitioned(simulation.world)) return healAction(clusterConsole);
  switch (canvas.phase) {
    case 'lobby':
      return { name: 'start', perform: cue('clear') };
    case 'warm-up':
      return { name: 'predict', perform: cue('predict') };
    case 'drop-out':
      // The comparison needs a round's picture, which this step has replaced.
      return onwardStep(context, { name: 'predict', perform: cue('predict') });
    case 'predict':
      return cutAction(clusterConsole);
    case 'paint':
      return healAction(clusterConsole);
    case 'catch-up':
      return afterHeal(context);
    case 'reveal':
    case 'merge':
    case 'auto-merge':
      return afterReveal(context);
    case 'compare':
      return comparisonStep(context);
  }
}

export function afterHeal({ canvas, simulation, situation, cue }: CanvasContext): CatchUpStep {
  return catchUpStep(roundCatchUpOf(simulation, situation, canvas).state, cue('reveal'));
}

function afterReveal(context: CanvasContext): CanvasStep {
  const { canvas, simulation, cue } = context;
  if (revealedResultOf(canvas, simulation).strokes.length === 0) return againAction(context);
  const { conflicts } = resultOf(simulation, canvas.picture);
  const canMerge = conflicts.length > 0 && simulation.plan.system.canMerge === true;
  // The console sees only one cluster's conflicts.
  if (canMerge || hasCellsToMerge(canvas)) return mergeStep(context);
  return onwardStep(context, { name: 'compare', perform: cue('compare') });
}

/** The next round, or else the step towards the comparison, if the class is to see one. */
function onwardStep(context: CanvasContext, towardsComparison: CanvasStep): CanvasStep {
  const { plan } = context.clusterConsole.classroom;
  const isCompared = followsPlan(context)
    ? isComparison(plan.next)
    : hasComparison(context.canvas.paintingSteps);
  return nextRoundAction(context) ?? (isCompared ? towardsComparison : { name: 'finished' });
}

/** Whether the wall shows a row of the class's plan. The plan then says what follows. */
export function followsPlan({ clusterConsole }: CanvasContext): boolean {
  return stepOf(clusterConsole.classroom.plan.actRow?.item) !== null;
}

/** Whether a merge has begun, and has cells left in any cluster. */
export function hasCellsToMerge({ cellMerge }: CanvasView): boolean {
  return cellMerge?.boards.some(({ cellsLeft }) => cellsLeft > 0) === true;
}

function mergeStep({ canvas: { cellMerge }, cue }: CanvasContext): MergeStep {
  if (cellMerge === null) return { name: 'merge', perform: cue('merge') };
  if (cellMerge.step === 'rule') return { name: 'merging' };
  return cellMerge.step === 'vote'
    ? { name: 'auto-merge', perform: cue('auto-merge') }
    : { name: 'vote-rule', perform: cue('vote-rule') };
}

export function comparisonStep({ canvas: { comparison }, cue }: CanvasContext): ComparisonStep {
  if (comparison === 'failed') return { name: 'retry-comparison', perform: cue('compare') };
  return comparison === null ? { name: 'comparing' } : { name: 'finished' };
}

/** Repeats the round on a new picture. */
export function againAction({ cue }: CanvasContext): Action<'again'> {
  return { name: 'again', perform: cue('predict') };
}

/** Null after the last round, and outside the ready set-ups. */
export function nextRoundAction(context: CanvasContext): NextRound | null {
  const { clusterConsole, simulation, canvas } = context;
  if (followsPlan(context)) {
    const { classroom } = clusterConsole;
    const { next } = classroom.plan;
    const planned = CANVAS_SETUPS.find(({ id }) => id === stepOf(next));
    if (next === null || planned === undefined) return null;
    return { name: 'next-round', setup: planned, perform: () => startRow(classroom, next) };
  }
  const steps = canvas.paintingSteps;
  const setup = nextSetupAfter(simulation.header, steps);
  return (
    setup && { name: 'next-round', setup, perform: () => startInSameGroups(clusterConsole, setup, steps) }
  );
}
