import type { NodeId } from '../../../../shared/sim/operation.ts';
import type { World } from '../../../../shared/engine/api.ts';
import type { Header } from '../../../../shared/engine/header.ts';
import type { GroupView } from './groups.ts';

/** All links between two groups, drawn as one. */
export type BundleView = {
  /** Indices of the two groups in the picture; `a < b`. */
  readonly a: number;
  readonly b: number;
  /** Directed links in all, and how many of them are up. */
  readonly links: number;
  readonly open: number;
  /** `one-way-ab`: messages still get from `a` to `b`, and not back. */
  readonly state: 'up' | 'cut' | 'one-way-ab' | 'one-way-ba' | 'partly';
  /** The longest extra delay on one of its links, milliseconds; 0 where all are as at first. */
  readonly slowBy: number;
  /** Messages that wait for its links to come back. */
  readonly waiting: number;
  /** The highest share of messages lost on one of its links, per million. */
  readonly loss: number;
};

/** The bundles between all pairs of groups that have members. `untouched`: links as they were at first. */
export function bundlesOf(
  world: World,
  untouched: Header['network'],
  groups: readonly GroupView[],
  isolated: ReadonlySet<NodeId>,
): BundleView[] {
  const bundles: BundleView[] = [];
  groups.forEach((first, a) => {
    groups.slice(a + 1).forEach((second, offset) => {
      if (first.nodes.length === 0 || second.nodes.length === 0) return;
      bundles.push({ a, b: a + 1 + offset, ...linksBetween(world, untouched, first, second, isolated) });
    });
  });
  return bundles;
}

/** The same bundles with the messages that wait now. Those of which as many wait as before are the same objects. */
export function withWaiting(
  bundles: readonly BundleView[],
  world: World,
  groupAt: ReadonlyMap<NodeId, number>,
): readonly BundleView[] {
  const counts = new Map<number, number>();
  const pairOf = (a = 0, b = 0): number => Math.max(a, b) ** 2 + Math.min(a, b);
  for (const { from, to, count } of world.waiting?.() ?? []) {
    const pair = pairOf(groupAt.get(from), groupAt.get(to));
    counts.set(pair, (counts.get(pair) ?? 0) + count);
  }
  const next = bundles.map((bundle) => {
    const waiting = counts.get(pairOf(bundle.a, bundle.b)) ?? 0;
    return waiting === bundle.waiting ? bundle : { ...bundle, waiting };
  });
  return next.every((bundle, index) => bundle === bundles[index]) ? bundles : next;
}

/** Changes whenever the state or quality of any link may have changed. */
export function faultsKey(world: World): string {
  return world.faults
    .map((fault) => (fault.kind === 'link' ? `${fault.id}` : `${fault.id}/${fault.healed.length}`))
    .join(' ');
}

/** True for a node of several that can exchange messages with nobody. */
export function isIsolated(world: World, node: NodeId): boolean {
  const { nodes } = world;
  return (
    nodes.length > 1 &&
    nodes.every((other) => other === node || (world.isCut(node, other) && world.isCut(other, node)))
  );
}

function linksBetween(
  world: World,
  untouched: Header['network'],
  first: GroupView,
  second: GroupView,
  isolated: ReadonlySet<NodeId>,
): Omit<BundleView, 'a' | 'b'> {
  // An isolated node says so itself; the links of the others still tell whether the groups are apart.
  const from = withoutIsolated(first.nodes, isolated);
  const to = withoutIsolated(second.nodes, isolated);
  const [openAb, openBa] = [countOpen(world, from, to), countOpen(world, to, from)];
  const each = from.length * to.length;
  const state = stateOf(openAb, openBa, each);
  return {
    links: 2 * each,
    open: openAb + openBa,
    state,
    waiting: 0,
    ...worstOf(world, untouched, from, to),
  };
}

/** A large class has half a million links, so they are visited only if a fault can have changed them. */
function countOpen(world: World, from: readonly NodeId[], to: readonly NodeId[]): number {
  if (world.faults.every(({ kind }) => kind === 'link')) return from.length * to.length;
  let open = 0;
  for (const x of from) for (const y of to) if (!world.isCut(x, y)) open++;
  return open;
}

function worstOf(
  world: World,
  untouched: Header['network'],
  from: readonly NodeId[],
  to: readonly NodeId[],
): Pick<BundleView, 'slowBy' | 'loss'> {
  if (world.faults.every(({ kind }) => kind !== 'link')) return { slowBy: 0, loss: 0 };
  let slowBy = 0;
  let loss = 0;
  for (const x of from) {
    for (const y of to) {
      for (const quality of [world.quality(x, y), world.quality(y, x)]) {
        slowBy = Math.max(slowBy, quality.delay + quality.jitter - untouched.delay - untouched.jitter);
        loss = Math.max(loss, quality.loss);
      }
    }
  }
  return { slowBy, loss };
}

function stateOf(openAb: number, openBa: number, each: number): BundleView['state'] {
  if (openAb === each && openBa === each) return 'up';
  if (openAb === 0 && openBa === 0) return 'cut';
  if (openAb === each && openBa === 0) return 'one-way-ab';
  if (openBa === each && openAb === 0) return 'one-way-ba';
  return 'partly';
}

function withoutIsolated(nodes: readonly NodeId[], isolated: ReadonlySet<NodeId>): readonly NodeId[] {
  const rest = nodes.filter((node) => !isolated.has(node));
  return rest.length === 0 ? nodes : rest;
}
