import type { NodeId } from '../../../shared/sim/operation.ts';
import type { PersonId } from '../../clusters/seats/connection.ts';

/** A cluster of the act that begins: its nodes in their order, and the group of each. */
export type Table = { readonly nodes: readonly NodeId[]; readonly groupOf: (node: NodeId) => string | null };

/** Somebody to be seated, and where they sit now: the number of their cluster in the act, from 0; null for nowhere. */
export type Guest = {
  readonly person: PersonId;
  readonly cluster: number | null;
  readonly node: NodeId;
  readonly group: string | null;
  readonly isAway: boolean;
};

export type Dealt = { readonly person: PersonId; readonly cluster: number; readonly node: NodeId };

/**
 * Says who sits where in the next act. Where it has as many clusters as the one before, everybody keeps cluster and node,
 * and with them their neighbours. All others are dealt to the emptiest cluster, its smallest group first, so that
 * neighbours get different clusters; whoever is away comes last. Nobody shares a node while another is free.
 */
export function deal(guests: readonly Guest[], tables: readonly Table[], clustersBefore: number): Dealt[] {
  const seats = new Seats(tables);
  const dealt: Dealt[] = [];
  const others: Guest[] = [];
  for (const guest of [...guests].sort((a, b) => Number(a.isAway) - Number(b.isAway))) {
    const { person, cluster, node } = guest;
    const keeps = clustersBefore === tables.length && cluster !== null && seats.isFree(cluster, node);
    if (keeps) dealt.push({ person, ...seats.take(cluster, node) });
    else others.push(guest);
  }
  for (const { person } of others) {
    const [cluster, node] = seats.next();
    dealt.push({ person, ...seats.take(cluster, node) });
  }
  return dealt;
}

/**
 * Assigns seats for a canvas, where a student's group is their colour and their team. Everybody keeps their group, and
 * their node if it is still in that group. With `rebalance`, a group keeps only as many as a new class would give it.
 */
export function dealInGroups(
  guests: readonly Guest[],
  tables: readonly Table[],
  clustersBefore: number,
  rebalance: boolean,
): Dealt[] {
  const present = guests.toSorted((a, b) => Number(a.isAway) - Number(b.isAway));
  const seats = new Seats(tables);
  const dealt: Dealt[] = [];
  const others: Guest[] = [];
  for (const guest of rebalance ? rebalanced(present, tables) : present) {
    const { person, cluster, node, group } = guest;
    const isSameSeat =
      clustersBefore === tables.length && cluster !== null && tables[cluster]?.groupOf(node) === group;
    if (isSameSeat && seats.isFree(cluster, node)) dealt.push({ person, ...seats.take(cluster, node) });
    else others.push(guest);
  }
  for (const { person, group } of others) dealt.push({ person, ...seats.take(...seats.next(group)) });
  return dealt;
}

/** Moves as few students as possible, so that the groups are as large as if everybody had just joined. */
function rebalanced(guests: readonly Guest[], tables: readonly Table[]): Guest[] {
  const nodes = tables.flatMap(({ nodes: own, groupOf }) => own.map(groupOf));
  const loads = [...new Set(nodes)].map((group) => ({
    group,
    nodes: nodes.filter((other) => other === group).length,
    students: 0,
  }));
  const places = guests.map(() => {
    const load = nextGroup(loads);
    load.students++;
    return load.group;
  });
  const staying: Guest[] = [];
  const moving: Guest[] = [];
  for (const guest of guests) {
    const place = places.indexOf(guest.group);
    if (place >= 0) places.splice(place, 1);
    (place >= 0 ? staying : moving).push(guest);
  }
  return [...staying, ...moving.map((guest, i) => ({ ...guest, group: places[i] ?? null }))];
}

type GroupLoad = { readonly nodes: number; readonly students: number };

/**
 * The group for one more student. Free nodes fill evenly, so that a small class has rivals. After that, groups grow in
 * proportion to their nodes, so that a larger cluster can later give everybody a node in their own group.
 */
export function nextGroup<Load extends GroupLoad>(loads: readonly Load[]): Load {
  const rankOf = ({ nodes, students }: Load): number[] =>
    students < nodes ? [0, students] : [1, (students + 1) / nodes];
  return loads.reduce((best, load) => (isLess(rankOf(load), rankOf(best)) ? load : best));
}

/**
 * Assigns seats for a lesson. `roles`: the nodes that get cards, leading role first. `prominenceOf`: how prominent a
 * person's roles have been so far. The least prominent get the leading roles, and absent students come last.
 */
export function dealRoles(
  guests: readonly Guest[],
  tables: readonly Table[],
  roles: readonly NodeId[],
  prominenceOf: (person: PersonId) => number,
): Dealt[] {
  const nodes = [...new Set([...roles, ...(tables[0]?.nodes ?? [])])];
  const seats = nodes.flatMap((node) => tables.map((_, cluster) => ({ cluster, node })));
  return guests
    .map((guest) => ({ ...guest, prominence: prominenceOf(guest.person) }))
    .sort((a, b) => Number(a.isAway) - Number(b.isAway) || a.prominence - b.prominence)
    .flatMap(({ person }, i) => {
      const seat = seats[i % seats.length];
      return seat === undefined ? [] : [{ person, ...seat }];
    });
}

/** How many sit at each node. */
class Seats {
  readonly #tables: readonly Table[];
  readonly #counts: readonly Map<NodeId, number>[];

  constructor(tables: readonly Table[]) {
    this.#tables = tables;
    this.#counts = tables.map(({ nodes }) => new Map(nodes.map((node) => [node, 0])));
  }

  isFree(cluster: number, node: NodeId): boolean {
    return this.#counts[cluster]?.get(node) === 0;
  }

  take(cluster: number, node: NodeId): { cluster: number; node: NodeId } {
    const counts = this.#counts[cluster];
    counts?.set(node, (counts.get(node) ?? 0) + 1);
    return { cluster, node };
  }

  /** The node with the fewest people in the emptiest cluster, in its smallest group or in `group`. */
  next(group?: string | null): [cluster: number, node: NodeId] {
    let best: { rank: readonly number[]; seat: [number, NodeId] } | null = null;
    this.#tables.forEach(({ nodes, groupOf }, cluster) => {
      const counts = this.#counts[cluster] ?? new Map<NodeId, number>();
      const people = [...counts.values()].reduce((sum, count) => sum + count, 0);
      const groups = new Map<string | null, number>();
      for (const node of nodes)
        groups.set(groupOf(node), (groups.get(groupOf(node)) ?? 0) + (counts.get(node) ?? 0));
      for (const node of nodes) {
        const isElsewhere = group !== undefined && groupOf(node) !== group;
        const rank = [
          Number(isElsewhere),
          counts.get(node) ?? 0,
          people / nodes.length,
          groups.get(groupOf(node)) ?? 0,
        ];
        if (best === null || isLess(rank, best.rank)) best = { rank, seat: [cluster, node] };
      }
    });
    if (best === null) throw new RangeError('an act without a node');
    return (best as { seat: [number, NodeId] }).seat;
  }
}

function isLess(a: readonly number[], b: readonly number[]): boolean {
  for (let i = 0; i < a.length; i++) {
    const difference = (a[i] ?? 0) - (b[i] ?? 0);
    if (difference !== 0) return difference < 0;
  }
  return false;
}
