import type { PARTITION_KINDS } from './kinds.ts';
import type { Simulation, World } from '../../engine/api.ts';
import type { NodeId } from '../../sim/operation.ts';
import { hubsIn } from '../hubs.ts';
import { abilityOf, disjointGroups, type Ability, type NamedGroup } from '../sides.ts';
import { assess, isRunning, type ClusterStatus } from '../situation.ts';
import { componentsOf, cutLayoutOf, isFlapping, isPartitioned } from './cuts.ts';
import { linksOf, type GroupLink } from './links.ts';
import { servedSidesOf, type Obstacle, type ServedSide } from './service.ts';

export type PartitionKind = (typeof PARTITION_KINDS)[number];

/** A cluster's faults. A partition and crashes may come together, and a slow or lossy link is neither. */
export type FaultKind = {
  readonly partition: PartitionKind | null;
  /** Some of the partition's links come and go. `partition` describes the times at which they are down. */
  readonly isFlapping: boolean;
  readonly hasCrashes: boolean;
};

export type GroupAccount = NamedGroup & {
  readonly down: readonly NodeId[];
  readonly leaders: readonly NodeId[];
  /** What the clients of its running nodes can do about writes. `partly` also if those nodes differ. */
  readonly ability: Ability;
  /** Null if `ability` is `can`. */
  readonly obstacle: Obstacle | null;
  /** A cut runs between its own nodes. */
  readonly isDivided: boolean;
};

/** The state of a cluster and its network at one moment. */
export type NetworkAccount = Omit<ClusterStatus, 'sides'> & {
  /** The running nodes by what they can do. */
  readonly sides: readonly ServedSide[];
  readonly fault: FaultKind;
  /** In the order of the picture. */
  readonly groups: readonly GroupAccount[];
  readonly links: readonly GroupLink[];
  /** Crashed or paused. */
  readonly down: readonly NodeId[];
};

const accounts = new WeakMap<ClusterStatus, NetworkAccount>();

/** Pass the moment's `status` if you have it: assessing reads every replica, and the rest costs little. */
export function accountOf(
  simulation: Simulation,
  status: ClusterStatus = assess(simulation),
): NetworkAccount {
  const known = accounts.get(status);
  if (known !== undefined) return known;
  const { world } = simulation;
  const sides = servedSidesOf(simulation, status);
  const sideOf = new Map(sides.flatMap((side) => side.nodes.map((node) => [node, side] as const)));
  const hubs = hubsIn(simulation)?.nodes ?? [];
  const { zoneOf, blockage } = cutLayoutOf(world);

  const groups = disjointGroups(world.groups, world.nodes).map(({ name, nodes }): GroupAccount => {
    // No student sits at a hub, so hubs count only in a group that has nothing else.
    const seats = nodes.filter((node) => !hubs.includes(node));
    const own = [...new Set((seats.length > 0 ? seats : nodes).flatMap((node) => sideOf.get(node) ?? []))];
    const [ability = 'cannot', ...others] = new Set(own.map(abilityOf));
    const zones = [...new Set(nodes.map((node) => zoneOf.get(node) ?? 0))];
    return {
      name,
      nodes,
      down: nodes.filter((node) => !sideOf.has(node)),
      leaders: status.leaders.filter((leader) => nodes.includes(leader)),
      ability: others.length === 0 ? ability : mixedAbilityOf([ability, ...others]),
      obstacle: own.length === 0 ? 'down' : (own.find(({ obstacle }) => obstacle !== null)?.obstacle ?? null),
      isDivided: zones.some((one) => zones.some((other) => blockage(one, other) !== 'none')),
    };
  });
  const down = world.nodes.filter((node) => !sideOf.has(node));
  // Where a leader needs no majority, a partial partition is enough for two of them.
  const { family } = simulation.plan.system;
  const rivals =
    family === 'textbook'
      ? new Set(sides.flatMap((side) => (side.obstacle === null ? (side.leader ?? []) : []))).size
      : 0;
  const split =
    rivals > Math.max(1, status.rivals) && ({ headline: 'split-brain', isSplit: true, rivals } as const);
  const account = {
    ...status,
    ...split,
    sides,
    groups,
    down,
    fault: faultKindOf(world),
    links: linksOf(world),
  };
  accounts.set(status, account);
  return account;
}

function mixedAbilityOf(abilities: readonly Ability[]): Ability {
  return abilities.includes('can') || abilities.includes('partly') ? 'partly' : 'not yet';
}

/** Needs no assessment, so it is cheap enough for every change of a cluster. */
export function faultKindOf(world: World): FaultKind {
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
