import type { PARTITION_KINDS } from './kinds.ts';
import type { Simulation, World } from '#shared/engine/api.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { hubsIn } from '../hubs.ts';
import { disjointGroups, type Ability, type NamedGroup } from '../sides.ts';
import { assess, pickHeadline, type ClusterStatus } from '../situation.ts';
import { isRunning } from './sides.ts';
import { componentsOf, cutLayoutOf, isFlapping, isPartitioned } from './cuts.ts';
import { linksOf, type GroupLink } from './links.ts';
import { servedSidesOf, type Obstacle } from './service.ts';
import { judgeSides, type JudgedSide, type NodesStatus, type Symptom } from './status.ts';

export type PartitionKind = (typeof PARTITION_KINDS)[number];

/** A cluster's faults. A partition and crashes may come together, and a slow or lossy link is neither. */
export type ClusterFaultKind = {
  readonly partition: PartitionKind | null;
  /** Some of the partition's links come and go. `partition` describes the times at which they are down. */
  readonly isFlapping: boolean;
  readonly hasCrashes: boolean;
};

export type GroupAccount = NamedGroup & {
  readonly down: readonly NodeId[];
  readonly leaders: readonly NodeId[];
  /** What the clients of its running nodes can do about writes. `partly` also if those nodes differ. Null if unknown. */
  readonly ability: Ability | null;
  /** The same about reads, if it has sent any recently. */
  readonly reads: NodesStatus['reads'];
  /** Why it is not served, or not always. */
  readonly obstacle: Obstacle | Symptom | null;
  /** Its running nodes on each side. */
  readonly shares: readonly NodesStatus[];
  /** A cut runs between its own nodes. */
  readonly isDivided: boolean;
};

/** The state of a cluster and its network at one moment. */
export type NetworkAccount = Omit<ClusterStatus, 'sides'> & {
  /** The running nodes by what they can do. */
  readonly sides: readonly JudgedSide[];
  readonly fault: ClusterFaultKind;
  /** In the order of the picture. */
  readonly groups: readonly GroupAccount[];
  readonly links: readonly GroupLink[];
  /** Crashed or paused. */
  readonly down: readonly NodeId[];
};

const accounts = new WeakMap<ClusterStatus, NetworkAccount>();

/**
 * Pass the moment's `status` if you have it: assessing reads every replica, and the rest costs little. A simulation
 * does not store when a node crashed, so call this after each fault: the log of requests begins again whenever it
 * notices a change.
 */
export function accountOf(
  simulation: Simulation,
  status: ClusterStatus = assess(simulation),
): NetworkAccount {
  const known = accounts.get(status);
  if (known !== undefined) return known;
  const { world } = simulation;
  const named = disjointGroups(world.groups, world.nodes);
  const running = new Set(status.sides.flatMap(({ nodes }) => nodes));
  const down = world.nodes.filter((node) => !running.has(node));
  const sides = judgeSides(simulation, servedSidesOf(simulation, status), named, down);
  const shareOf = new Map(
    sides
      .flatMap(({ shares }) => shares)
      .flatMap((share) => share.nodes.map((node) => [node, share] as const)),
  );
  const hubs = hubsIn(simulation)?.nodes ?? [];
  const { zoneOf, blockage } = cutLayoutOf(world);

  const groups = named.map(({ name, nodes }): GroupAccount => {
    // No student sits at a hub, so hubs count only in a group that has nothing else.
    const seats = nodes.filter((node) => !hubs.includes(node));
    const own = [...new Set((seats.length > 0 ? seats : nodes).flatMap((node) => shareOf.get(node) ?? []))];
    const zones = [...new Set(nodes.map((node) => zoneOf.get(node) ?? 0))];
    return {
      name,
      nodes,
      down: nodes.filter((node) => !running.has(node)),
      leaders: status.leaders.filter((leader) => nodes.includes(leader)),
      ...combineShares(own),
      shares: own,
      isDivided: zones.some((one) => zones.some((other) => blockage(one, other) !== 'none')),
    };
  });
  const rivals = countRivals(simulation, status, sides);
  const judged = sides.filter(({ ability }) => ability !== null);
  const account = {
    ...status,
    headline: pickHeadline(
      world,
      judged.length > 0 ? judged : sides,
      rivals,
      status.conflicts,
      status.diverged,
    ),
    isSplit: rivals > 1,
    rivals,
    sides,
    groups,
    down,
    fault: faultKindOf(world),
    links: linksOf(world),
  };
  accounts.set(status, account);
  return account;
}

/** The sides that the rule lets write independently, as far as they do write. */
function countRivals({ plan }: Simulation, status: ClusterStatus, sides: readonly JudgedSide[]): number {
  // Where a leader needs no majority, a partial partition is enough for two of them.
  const leaders =
    plan.system.family === 'textbook'
      ? new Set(sides.flatMap((side) => (side.obstacle === null ? (side.leader ?? []) : []))).size
      : 0;
  const writers = sides.filter(({ ability }) => ability === 'can' || ability === 'partly');
  if (leaders > Math.max(1, status.rivals)) return Math.min(leaders, writers.length);
  const writing = new Set(writers.flatMap(({ nodes }) => nodes));
  return Math.min(
    status.rivals,
    status.sides.filter(({ nodes }) => nodes.some((node) => writing.has(node))).length,
  );
}

/** A group's status from that of its running nodes on each side. */
function combineShares(shares: readonly NodesStatus[]): Pick<GroupAccount, 'ability' | 'reads' | 'obstacle'> {
  if (shares.length === 0) return { ability: 'cannot', reads: null, obstacle: 'down' };
  const abilities = new Set(shares.flatMap(({ ability }) => ability ?? []));
  const [ability = null] = abilities;
  const mixed = abilities.has('can') || abilities.has('partly') ? 'partly' : 'not yet';
  const [reads = null, otherReads] = new Set(shares.flatMap((share) => share.reads ?? []));
  return {
    ability: abilities.size > 1 ? mixed : ability,
    reads: otherReads === undefined ? reads : 'some',
    obstacle: shares.find(({ hindrance }) => hindrance !== null)?.hindrance ?? null,
  };
}

/** Needs no assessment, so it is cheap enough for every change of a cluster. */
export function faultKindOf(world: World): ClusterFaultKind {
  const hasCrashes = world.nodes.some((node) => !isRunning(world, node));
  if (!isPartitioned(world)) return { partition: null, isFlapping: false, hasCrashes };
  return { partition: partitionKindOf(world), isFlapping: isFlapping(world), hasCrashes };
}

function partitionKindOf(world: World): PartitionKind {
  const { zones, blockage } = cutLayoutOf(world);
  const all = [...zones.keys()];
  const isOpen = (from: number, to: number): boolean => blockage(from, to) === 'none';
  const isDivided = (some: readonly number[]): boolean =>
    componentsOf(some, (one, other) => isOpen(one, other) || isOpen(other, one)).length > 1;
  if (all.some((one) => all.some((other) => isOpen(one, other) !== isOpen(other, one)))) return 'one-way';
  // A zone that is down connects nobody.
  const running = all.filter((zone) => zones[zone]?.some((node) => isRunning(world, node)));
  return isDivided(all) || isDivided(running) ? 'complete' : 'partial';
}
