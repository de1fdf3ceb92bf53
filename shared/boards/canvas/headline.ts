import { lookUp, type Table } from '#shared/base/table.ts';
import type { Finding } from '#shared/analysis/review/model.ts';
import { accountOf, type NetworkAccount } from '#shared/analysis/network/account.ts';
import { isPartitioned, areSeparated, isOneWay } from '#shared/analysis/network/cuts.ts';
import { groupServiceOf, recoveryOf, type Recovery } from '#shared/analysis/network/recovery.ts';
import { STALLED_MS } from '#shared/analysis/network/request-results.ts';
import { hubsIn, type Hubs } from '#shared/analysis/hubs.ts';
import { namedSides } from '#shared/analysis/narrative/partition.ts';
import { isRunning } from '#shared/analysis/network/sides.ts';
import type { ClusterStatus } from '#shared/analysis/situation.ts';
import type { Simulation, World } from '#shared/engine/api.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { downNodesOf } from '../down-nodes.ts';
import { finalResultOf, type RevealedRound } from './final-result.ts';
import { resultOf, roundCatchUpOf, type CatchUp } from './results.ts';
import { isMerging, type CanvasRound } from './round.ts';
import { isRevealed } from '#shared/round/phases.ts';
import { strokeRuleOf } from './stroke-rule.ts';
import { hasError, isDelayed, promisedTwice, rivalStrokes, strokesIn, type Stroke } from './strokes.ts';
import { rivalryOf, verdictOn, type Rivalry, type RoundVerdict, type Unanswered } from './verdict.ts';

type Side = ReturnType<typeof namedSides>[number];

/** A cut that stops only the speaker's messages to the listener. */
export type OneWayCut = { readonly listener: string; readonly speaker: string };

type Partition = {
  readonly sides: number;
  readonly oneWay: OneWayCut | null;
  /** Each stroke carries what its node had seen, as with vector clocks. */
  readonly tracksCausality: boolean;
};

/** A large class's quorum is counted in members, however many phones there are. */
type MemberCount = { readonly here: number; readonly of: number };

/** The most important fact about a round. */
export type CanvasHeadline =
  | { readonly kind: 'lobby' | 'blank' }
  | { readonly kind: 'warm-up'; readonly promisedTwice: number; readonly hubs: Hubs | null }
  | { readonly kind: 'stopped'; readonly isAnyNodeRunning: boolean; readonly members: MemberCount | null }
  | { readonly kind: 'no-relay' }
  | ({ readonly kind: 'partitioned' } & Partition)
  /** `cells` span the cut. `sameSide`: further cells, whose strokes crossed within one side. */
  | ({ readonly kind: 'promised-twice'; readonly sameSide: number } & Partition & Rivalry)
  | {
      readonly kind: 'blocked';
      /** The names of the sides that cannot paint, and of those that can. */
      readonly blocked: readonly string[];
      readonly able: readonly string[];
      readonly sides: number;
      readonly lacksQuorum: boolean;
      readonly lacksLeader: boolean;
      /** Those on the first blocked side, if it lacks a majority of them. */
      readonly members: MemberCount | null;
      readonly oneWay: OneWayCut | null;
    }
  | ({ readonly kind: 'failing' } & Unanswered)
  | ({ readonly kind: 'recovered' } & Recovery)
  | { readonly kind: 'cut-again'; readonly isMerging: boolean }
  | ({ readonly kind: 'healed'; readonly down?: readonly NodeId[] } & CatchUp)
  /** `finding` is missing until the round's replays have ended. */
  | (RoundVerdict & { readonly finding?: Finding | undefined });

/** What the wall and the console say about a round. Until the reveal, it does not say whose strokes are kept. */
export function canvasHeadline(
  round: RevealedRound & Pick<CanvasRound, 'phase'> & { readonly findings?: Readonly<Table<Finding>> },
  simulation: Simulation,
  situation: ClusterStatus,
): CanvasHeadline {
  const { phase, picture, findings } = round;
  const strokes = strokesIn(simulation.world.operations, picture);
  if (situation.sides.length === 0 && (phase === 'paint' || phase === 'catch-up'))
    return { kind: 'stopped', isAnyNodeRunning: false, members: null };
  if (isPartitioned(simulation.world))
    // If nobody has painted, the cut is about to open a new picture.
    return isRevealed(phase) && (finalResultOf(round, simulation)?.strokes ?? strokes).length > 0
      ? { kind: 'cut-again', isMerging: isMerging(phase) }
      : duringPartition(strokes, simulation, situation);
  if (isRevealed(phase)) {
    const finding = lookUp(findings ?? {}, simulation.header.id);
    const verdict =
      finalResultOf(round, simulation)?.verdict ?? verdictOn(resultOf(simulation, picture), simulation);
    return { ...verdict, ...(finding && { finding }) };
  }
  if (phase === 'catch-up' || (phase === 'paint' && strokes.length > 0)) {
    const down = downNodesOf(simulation.world);
    return {
      kind: 'healed',
      ...roundCatchUpOf(simulation, situation, round),
      ...(down.length > 0 && { down }),
    };
  }
  if (phase === 'lobby') return { kind: 'lobby' };
  if (phase === 'predict' || phase === 'paint') return { kind: 'blank' };
  const hubs = hubsIn(simulation);
  if (hubs?.kind === 'relay' && !hubs.nodes.some((node) => isRunning(simulation.world, node)))
    return { kind: 'no-relay' };
  if (situation.headline !== 'no-quorum' && situation.headline !== 'down')
    return { kind: 'warm-up', promisedTwice: promisedTwice(strokes).size, hubs };
  const [side] = situation.sides;
  const members = side === undefined ? null : membersAmong(side.nodes, simulation);
  return { kind: 'stopped', isAnyNodeRunning: side !== undefined, members };
}

/** Null unless the cluster has members and caches, and these running nodes include no majority of the members. */
function membersAmong(nodes: readonly NodeId[], simulation: Simulation): MemberCount | null {
  const hubs = hubsIn(simulation);
  if (hubs?.kind !== 'member') return null;
  const here = hubs.nodes.filter((node) => nodes.includes(node)).length;
  return 2 * here > hubs.nodes.length ? null : { here, of: hubs.nodes.length };
}

function duringPartition(
  strokes: readonly Stroke[],
  simulation: Simulation,
  situation: ClusterStatus,
): CanvasHeadline {
  const { world, now } = simulation;
  const account = accountOf(simulation, situation);
  const sides = namedSides(simulation, account);
  const sideOf = new Map(sides.flatMap((side) => side.nodes.map((node) => [node, side] as const)));
  const oneWay = account.fault.partition === 'one-way' ? oneWayCutBetween(sides, world) : null;

  const tracksCausality = strokeRuleOf(simulation.plan)?.heal === 'replaces-seen';
  const partition = { sides: sides.length, oneWay, tracksCausality };

  const rivals = [...rivalStrokes(strokes).values()];
  // A node that is down is on no side, so its group stands for it.
  const sideOfStroke = ({ operation, group }: Stroke): Side | string =>
    sideOf.get(operation.node) ?? sides.find(({ name }) => name === group) ?? group;
  const areApart = (one: Stroke, other: Stroke): boolean =>
    (sides.length > 1 && sideOfStroke(one) !== sideOfStroke(other)) ||
    areSeparated(world, one.operation.node, other.operation.node);
  const across = rivals.filter((owners) =>
    owners.some((one) => owners.some((other) => areApart(one, other))),
  );
  if (across.length > 0)
    return {
      kind: 'promised-twice',
      ...rivalryOf(across),
      sameSide: rivals.length - across.length,
      ...partition,
    };

  const isTroubled = (stroke: Stroke): boolean => hasError(stroke) || isDelayed(stroke, now);
  const strokesOn = (side: Side): Stroke[] =>
    strokes.filter(({ operation }) => sideOf.get(operation.node) === side);
  // A node may answer “taken” from its own copy, which does not show that it can paint.
  const lastAttemptOn = (side: Side): Stroke | undefined =>
    strokesOn(side).findLast((stroke) => isTroubled(stroke) || stroke.answer === 'yours');
  // The headline gives the rule's reason, so the rule and the requests must agree.
  const blocked = sides.filter(
    (side) =>
      side.ability === 'cannot' && side.expected === 'cannot' && lastAttemptOn(side)?.answer !== 'yours',
  );
  // Saying it before they have tried would keep them from trying.
  if (blocked.some((side) => lastAttemptOn(side) !== undefined)) {
    const able = sides.filter((side) => {
      const own = strokesOn(side);
      return side.ability === 'can' && (own.some(({ answer }) => answer === 'yours') || !own.some(hasError));
    });
    return {
      kind: 'blocked',
      blocked: blocked.map(({ name }) => name),
      able: able.map(({ name }) => name),
      sides: sides.length,
      lacksLeader: blocked.every(({ nodes }) =>
        account.sides.some((side) => side.nodes === nodes && side.obstacle === 'no-route-to-leader'),
      ),
      lacksQuorum: blocked.every(({ lacksQuorum }) => lacksQuorum),
      members: blocked[0]?.lacksQuorum === true ? membersAmong(blocked[0].nodes, simulation) : null,
      oneWay,
    };
  }
  return failureOrRecovery(strokes, simulation, account) ?? { kind: 'partitioned', ...partition };
}

/**
 * A system may serve some of a side's cells, and still fail other strokes there. A group's errors count only while
 * its card does not say that it can paint. Null if no stroke has failed or stalled.
 */
function failureOrRecovery(
  strokes: readonly Stroke[],
  { world, now }: Simulation,
  { groups }: NetworkAccount,
): CanvasHeadline | null {
  const byGroup = groups.map((group) => {
    const members = new Set(group.nodes);
    const own = strokes.filter(({ operation }) => members.has(operation.node));
    const unserved = own.filter((stroke) => hasError(stroke) || stroke.waitedMs >= STALLED_MS);
    const requests = unserved.map(({ operation }) => operation);
    return { own, service: groupServiceOf(world, group, requests) };
  });
  const atRisk = byGroup.flatMap(({ own, service }) => (service.isServed ? [] : own));
  const errors = atRisk.filter(hasError).length;
  const waiting = atRisk.filter((stroke) => stroke.answer === 'waiting' && isDelayed(stroke, now)).length;
  if (errors + waiting > 0) return { kind: 'failing', errors, waiting };
  const recovery = recoveryOf(byGroup.map(({ service }) => service));
  return recovery && { kind: 'recovered', ...recovery };
}

function oneWayCutBetween(sides: readonly Side[], world: World): OneWayCut | null {
  const [one, other] = sides;
  if (one === undefined || other === undefined || sides.length > 2) return null;
  if (isOneWay(world, one.nodes, other.nodes)) return { listener: other.name, speaker: one.name };
  return isOneWay(world, other.nodes, one.nodes) ? { listener: one.name, speaker: other.name } : null;
}
