import { hubsIn, type Hubs } from '#shared/analysis/hubs.ts';
import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { isRunning } from '#shared/analysis/network/sides.ts';
import type { Finding } from '#shared/analysis/review/model.ts';
import type { ClusterStatus } from '#shared/analysis/situation.ts';
import { lookUp, type Table } from '#shared/base/table.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { downNodesOf } from '../down-nodes.ts';
import { finalResultOf, type RevealedRound } from './final-result.ts';
import {
  membersAmong,
  partitionHeadline,
  type MemberCount,
  type PartitionHeadline,
} from './partition-headline.ts';
import { resultOf, roundCatchUpOf, type CatchUp } from './results.ts';
import { isMerging, type CanvasRound } from './round.ts';
import { promisedTwice, strokesIn, type Stroke } from './strokes.ts';
import { verdictOn, type RoundVerdict } from './verdict.ts';

/** The most important fact about a round. */
export type CanvasHeadline =
  | { readonly kind: 'lobby' | 'blank' }
  | { readonly kind: 'warm-up'; readonly promisedTwice: number; readonly hubs: Hubs | null }
  | { readonly kind: 'stopped'; readonly isAnyNodeRunning: boolean; readonly members: MemberCount | null }
  | { readonly kind: 'no-relay' }
  | PartitionHeadline
  | { readonly kind: 'cut-again'; readonly isMerging: boolean }
  | ({ readonly kind: 'healed'; readonly down?: readonly NodeId[] } & CatchUp)
  /** `finding` is missing until the round's replays have ended. */
  | (RoundVerdict & { readonly finding?: Finding | undefined });

type ShownRound = RevealedRound &
  Pick<CanvasRound, 'phase'> & { readonly findings?: Readonly<Table<Finding>> };

type Moment = {
  readonly round: ShownRound;
  readonly simulation: Simulation;
  readonly situation: ClusterStatus;
  readonly strokes: readonly Stroke[];
};

/** Each phase's headline while no link is cut. */
const WITHOUT_CUT: Readonly<Record<CanvasRound['phase'], (moment: Moment) => CanvasHeadline>> = {
  lobby: () => ({ kind: 'lobby' }),
  'warm-up': warmUp,
  predict: () => ({ kind: 'blank' }),
  paint: (moment) => (moment.strokes.length > 0 ? healed(moment) : { kind: 'blank' }),
  'catch-up': healed,
  reveal: verdict,
  merge: verdict,
  'auto-merge': verdict,
  compare: verdict,
  'drop-out': warmUp,
};

/** What the wall and the console say about a round. Until the reveal, it does not say whose strokes are kept. */
export function canvasHeadline(
  round: ShownRound,
  simulation: Simulation,
  situation: ClusterStatus,
): CanvasHeadline {
  const { world } = simulation;
  const moment = { round, simulation, situation, strokes: strokesIn(world.operations, round.picture) };
  const headlineOf = isPartitioned(world) ? duringCut : WITHOUT_CUT[round.phase];
  return allNodesDown(moment) ?? headlineOf(moment);
}

function allNodesDown({ round: { phase }, situation }: Moment): CanvasHeadline | null {
  const isPlaying = phase === 'paint' || phase === 'catch-up';
  return isPlaying && situation.sides.length === 0
    ? { kind: 'stopped', isAnyNodeRunning: false, members: null }
    : null;
}

function duringCut({ round, simulation, situation, strokes }: Moment): CanvasHeadline {
  // If nobody has painted, the cut is about to open a new picture.
  const hasResult =
    isRevealed(round.phase) && (finalResultOf(round, simulation)?.strokes ?? strokes).length > 0;
  return hasResult
    ? { kind: 'cut-again', isMerging: isMerging(round.phase) }
    : partitionHeadline(strokes, simulation, situation);
}

function warmUp({ simulation, situation, strokes }: Moment): CanvasHeadline {
  const hubs = hubsIn(simulation);
  if (hubs?.kind === 'relay' && !hubs.nodes.some((node) => isRunning(simulation.world, node)))
    return { kind: 'no-relay' };
  if (situation.headline !== 'no-quorum' && situation.headline !== 'down')
    return { kind: 'warm-up', promisedTwice: promisedTwice(strokes).size, hubs };
  const [side] = situation.sides;
  const members = side === undefined ? null : membersAmong(side.nodes, simulation);
  return { kind: 'stopped', isAnyNodeRunning: side !== undefined, members };
}

function healed({ round, simulation, situation }: Moment): CanvasHeadline {
  const down = downNodesOf(simulation.world);
  return {
    kind: 'healed',
    ...roundCatchUpOf(simulation, situation, round),
    ...(down.length > 0 && { down }),
  };
}

function verdict({ round, simulation }: Moment): CanvasHeadline {
  const finding = lookUp(round.findings ?? {}, simulation.header.id);
  const stored = finalResultOf(round, simulation)?.verdict;
  return {
    ...(stored ?? verdictOn(resultOf(simulation, round.picture), simulation)),
    ...(finding && { finding }),
  };
}
