import { keysOf, lookUp } from '../base/table.ts';
import type { Simulation } from '../engine/api.ts';
import type { NodeId, Stored } from '../sim/operation.ts';
import type { ReplicaView } from '../sim/protocol.ts';
import { systemFor } from '../systems/system.ts';
import { OPENING_BALANCE, OPENING_STOCK } from '../workloads/programs.ts';
import type { Workload } from '../workloads/workload.ts';

/** One node's copy of a key. No values: nobody has written it there yet. */
export type Copy = {
  readonly values: readonly Stored[];
  /** Kept for a replica that is out of reach. */
  readonly isStandIn: boolean;
};

type Run = Pick<Simulation, 'header' | 'world' | 'plan'>;

/** Roles of nodes that keep no copy of anything. */
const WITHOUT_COPIES = ['client', 'spare', 'arbiter', 'lock service'];

/** The copies of a key among the nodes whose views are given. Nodes that keep none are absent. */
export function copiesOf(key: string, run: Run, views: ReadonlyMap<NodeId, ReplicaView>): Map<NodeId, Copy> {
  const { system, knobs } = run.plan;
  const found = [...views].map(([node, view]) => ({ node, view, values: storedIn(view, key) }));
  const isSomewhere = found.some(({ values }) => values.length > 0);
  const owners = system.placement?.(key, run.header.nodes, knobs) ?? null;
  const copies = new Map<NodeId, Copy>();
  for (const { node, view, values } of found) {
    const isOwner = owners?.includes(node) ?? (systemFor(system, key).judgeKey === undefined || !isSomewhere);
    const standIn = storedForOthers(view).includes(key) ? lastHeard(key, node, run) : undefined;
    if (values.length > 0) copies.set(node, { values, isStandIn: false });
    else if (standIn !== undefined) copies.set(node, { values: [standIn], isStandIn: true });
    else if (isOwner && !WITHOUT_COPIES.includes(view.role)) copies.set(node, { values, isStandIn: false });
  }
  return copies;
}

/** The number that an application assumes under a key that nobody has written; null where it assumes none. */
export function openingValue({ offers }: Workload, key: string): number | null {
  const kind = offers.find(({ keys }) => keys.includes(key))?.kind;
  if (kind === 'transfer') return OPENING_BALANCE;
  if (kind === 'checkout') return OPENING_STOCK;
  return kind === 'like' ? 0 : null;
}

/** The keys that a node stores for unreachable nodes: Dynamo's stand-ins, Cassandra's hints. */
export function storedForOthers({ facts }: ReplicaView): readonly string[] {
  return facts.flatMap(([label, text]) => (/^(kept|hints) for /.test(label) ? text.split(', ') : []));
}

/** A stand-in's values, which no view tells: those that were answered last, to somebody whom it can hear. */
function lastHeard(key: string, node: NodeId, { world }: Run): Stored | undefined {
  const last = world.operations.findLast(
    (asked) =>
      asked.key === key && asked.returned !== null && asked.class === 'ok' && !world.isCut(asked.node, node),
  );
  return last?.result?.value ?? (last?.kind === 'write' ? last.value : undefined);
}

/** The values of a key; of a lock that is a queue of entries, or a fact of the lock service, whoever holds it. */
function storedIn({ data, facts }: ReplicaView, key: string): readonly Stored[] {
  const held = lookUp(data, key)?.values ?? [];
  if (held.length > 0) return held;
  const fact = facts.find(([label]) => label === `lock ${key}`)?.[1];
  if (fact !== undefined) return [fact.split(',')[0] ?? fact];
  const queue = keysOf(data).filter((entry) => entry.startsWith(`${key}/`));
  const [first] = queue
    .map((entry) => ({ entry, place: placeIn(entry, lookUp(data, entry)?.version ?? '') }))
    .sort((a, b) => a.place - b.place);
  return first === undefined ? [] : (lookUp(data, first.entry)?.values ?? []).map(requester);
}

/** ZooKeeper counts the entries of a queue in their names, etcd by revision. */
function placeIn(entry: string, version: string): number {
  return Number(/-(\d{10})$/.exec(entry)?.[1] ?? /(?:^|\D)(\d+)$/.exec(version)?.[1] ?? 0);
}

/** etcd's locks hold the id of the operation that took them: the node is what people know. */
function requester(value: Stored): Stored {
  return typeof value === 'string' ? value.replace(/^(n\d+)-\d+$/, '$1') : value;
}
