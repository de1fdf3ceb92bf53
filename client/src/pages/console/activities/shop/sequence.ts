import { shopCatchUpOf } from '#shared/boards/shop/copies.ts';
import { DEFAULT_COSTS, HARM_KINDS, suggestedChangeOf } from '#shared/boards/shop/costs.ts';
import { FEATURES } from '#shared/boards/shop/design.ts';
import type { ShopMove, ShopView } from '#shared/boards/shop/model.ts';
import { healDueAt } from '#shared/boards/shop/price-drop.ts';
import type { PhaseMove } from '#shared/round/phases.ts';
import type { RoundView } from '#shared/wire/round.ts';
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

export type ShopContext = SequenceContext & {
  readonly round: RoundView<'shop'>;
  readonly cue: (move: PhaseMove | ShopMove) => Perform;
};

type Outcome = {
  readonly result: NonNullable<ShopView['result']>;
  readonly comparison: Exclude<ShopView['comparison'], 'failed' | null>;
};

export type ShopResultStep =
  | (Action<'compare'> & Outcome)
  | (Action<'change-cost'> & { readonly change: NonNullable<ReturnType<typeof suggestedChangeOf>> })
  | (Pause<'finished'> & { readonly areCostsEdited: boolean });

export type ShopStep =
  | Action<'design'>
  | Action<'open'>
  | Cut
  | Pause<'shopping'>
  | Action<'heal'>
  | CatchUpStep
  | Pause<'replaying'>
  | Action<'retry'>
  | ShopResultStep;

/** Null while the class's state is on its way. */
export function shopContextOf(clusterConsole: ClusterConsole): ShopContext | null {
  const { classroom } = clusterConsole;
  const context = sequenceContextOf(clusterConsole);
  const round = classroom.roundOn('shop');
  if (context === null || round === null) return null;
  return { ...context, round, cue: (move) => () => classroom.cues.round(move, round.number) };
}

/** Leads from the design to a changed cost. */
export function shopSequence(context: ShopContext): ShopStep {
  const { clusterConsole, simulation, round, cue } = context;
  const { phase, content } = round;
  const { trip } = content;
  if (phase === 'paint') {
    const isShopping = trip !== null && simulation.now < healDueAt(simulation, trip, content.retried);
    return isShopping ? { name: 'shopping' } : healAction(clusterConsole);
  }
  if (phase === 'lobby') return { name: 'design', perform: cue('design') };
  if (phase === 'design' || trip === null) return { name: 'open', perform: cue('warm-up') };
  if (phase === 'warm-up') return cutAction(clusterConsole);
  if (phase === 'catch-up') {
    const { state } = shopCatchUpOf(simulation, trip);
    const awaitsReplays = content.isReplaying && content.isOnlyComparing !== true;
    if (state === 'running' || !awaitsReplays) return catchUpStep(state, cue('reveal'));
  }
  return afterReveal(context);
}

function afterReveal({ round, cue }: ShopContext): ShopStep {
  const { result, comparison, costs } = round.content;
  if (result === null || comparison === null) return { name: 'replaying' };
  if (comparison === 'failed') return { name: 'retry', perform: cue('warm-up') };
  if (round.phase !== 'compare') return { name: 'compare', result, comparison, perform: cue('compare') };
  const areCostsEdited = FEATURES.some((feature) =>
    HARM_KINDS.some((kind) => costs[feature][kind] !== DEFAULT_COSTS[feature][kind]),
  );
  const change = areCostsEdited ? null : suggestedChangeOf(comparison, costs);
  if (change === null) return { name: 'finished', areCostsEdited };
  const { feature, kind: harm, cost } = change;
  return { name: 'change-cost', change, perform: cue({ kind: 'cost', feature, harm, cost }) };
}
