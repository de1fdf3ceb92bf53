import { equal } from '#shared/base/json.ts';
import { lookUp } from '#shared/base/table.ts';
import { labelMessage } from '#shared/describe/messages/index.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { NodeId, StoredValue } from '#shared/sim/operation.ts';
import type { MarkName, ReplicaView } from '#shared/sim/protocol.ts';
import type { TimelineEvent } from '#shared/sim/timeline.ts';
import { storeViews } from '#shared/systems/stores/parts.ts';
import { keepsCopies } from '../empty-copy.ts';
import { leadsKey, servesKey } from './key-owner.ts';
import { hintedValues, KeyProbe } from './key-probe.ts';
import type { Transfer } from './model.ts';
import type { TaggedTwin, WriterIds } from './tagged-twin.ts';
import { DataComparer } from './data-comparer.ts';
import { isRunning } from '../network/sides.ts';

/** What one node holds of a key. `values` is null if it does not store the key. */
export type Holding = {
  readonly values: readonly StoredValue[] | null;
  /** The version of each value. With `revision` and `timestamp`, it tells equal values apart. */
  readonly ids: readonly string[];
  readonly revision: number | undefined;
  readonly timestamp: number | undefined;
  /** Stored for replicas that are out of reach. */
  readonly hint: readonly StoredValue[] | null;
  readonly leads: boolean;
  /** Only where the key's values repeat, and the tagged twin can tell them apart. */
  readonly writerIds?: WriterIds;
  readonly hintWriterIds?: WriterIds;
};

/** `from`: the sender of the message that caused it, if one did. `at`: virtual milliseconds. */
export type Change = {
  readonly at: number;
  readonly node: NodeId;
  readonly before: Holding | null;
  readonly after: Holding;
  readonly from: NodeId | null;
  readonly transfer: Transfer;
  /** On etcd: the position of the entry that wrote the value, if the end of the node's log shows that beyond doubt. */
  readonly logIndex: number | undefined;
};

type WatchedKey = { readonly key: string; readonly probe: KeyProbe; readonly changes: Change[] };
/** `isRepair`: its sender announced it as a repair. */
type Delivery = {
  readonly from: NodeId;
  readonly key: string | null;
  readonly isRepair: boolean;
  readonly isFromClient: boolean;
};
/** One key at one node. */
type WatchedCopy = { readonly of: WatchedKey; holding: Holding | null };
/** All that a node's holdings depend on: the data of each of its stores, and the rest as `status`. */
type Sight = { readonly tables: readonly ReplicaView['data'][]; readonly status: string };
type WatchedNode = {
  /** By key. */
  readonly copies: ReadonlyMap<string, WatchedCopy>;
  readonly needsWholeView: boolean;
  /** At the last look. Null if each copy has to be looked at. */
  sight: Sight | null;
  /** Since the last look. */
  deliveries: Delivery[];
  readonly marks: Set<MarkName>;
  dueAt: number;
};

/** A heartbeat seldom changes a copy, so in a large cluster its receiver is looked at later. Virtual milliseconds. */
const BACKGROUND_DELAY_MS = 400;
const SHARED_MS = 2 * BACKGROUND_DELAY_MS;
/** Up to this many nodes, all are looked at when a request begins or ends, because a step shows that moment. */
const SMALL_CLUSTER_MAX = 12;
/** For more keys, one view of everything is cheaper than one of each. */
const SINGLE_VIEWS_MAX = 3;
/** For more keys, it is cheaper to compare whole tables, which other nodes may share. */
const COMPARED_KEYS_MIN = 50;
const MARKED_TRANSFERS = { rollback: 'rollback', handoff: 'handoff', repair: 'anti-entropy' } as const;

/** Records how the copies of some keys change, and what changed them. */
export class CopyHistory {
  readonly #simulation: Simulation;
  readonly #twin: TaggedTwin | null;
  readonly #keys = new Map<string, WatchedKey>();
  readonly #nodes = new Map<NodeId, WatchedNode>();
  readonly #comparer = new DataComparer();
  /** Where keys have owners, who stores and leads each one depends on more than a `Sight`. */
  readonly #hasOwners: boolean;
  /** When each node last announced a repair. */
  readonly #repairedAt = new Map<NodeId, number>();

  /** `watched`: each key with the nodes at which to watch it. Pass the simulation's events to `observe`. */
  constructor(
    simulation: Simulation,
    watched: ReadonlyMap<string, readonly NodeId[]>,
    twin: TaggedTwin | null,
  ) {
    this.#simulation = simulation;
    this.#twin = twin;
    // The nodes keep the cluster's order, so that a key's history does not depend on which other keys are watched.
    const copiesAt = new Map(simulation.world.nodes.map((node) => [node, new Map<string, WatchedCopy>()]));
    for (const [key, nodes] of watched) {
      const watchedKey = { key, probe: new KeyProbe(simulation, key), changes: [] };
      this.#keys.set(key, watchedKey);
      for (const node of nodes) copiesAt.get(node)?.set(key, { of: watchedKey, holding: null });
    }
    for (const [node, copies] of copiesAt) {
      const [first] = copies.values();
      if (first === undefined) continue;
      // The nodes of a hub share one view of all their data.
      const needsWholeView = copies.size > SINGLE_VIEWS_MAX || first.of.probe.isAttached(node);
      this.#nodes.set(node, {
        copies,
        needsWholeView,
        sight: null,
        deliveries: [],
        marks: new Set(),
        dueAt: 0,
      });
    }
    this.#hasOwners = [...this.#keys.values()].some(
      ({ probe }) => probe.owners !== null || probe.system.family === 'owner',
    );
    this.look();
  }

  /** In order. The first change of each node is its state at the start. */
  changesOf(key: string): readonly Change[] {
    return this.#keys.get(key)?.changes ?? [];
  }

  observe(event: TimelineEvent): void {
    if (event.kind === 'command' && event.command.kind !== 'operate')
      for (const watched of this.#nodes.values()) watched.dueAt = 0;
    else if (event.kind === 'mark') {
      this.#touch(event.node, 0)?.marks.add(event.mark.name);
      if (event.mark.name === 'repair') this.#repairedAt.set(event.node, event.at);
    } else if (event.kind === 'invoked' || event.kind === 'finished') {
      const nodes = this.#nodes.size <= SMALL_CLUSTER_MAX ? this.#nodes.keys() : [event.node];
      for (const node of nodes) this.#touch(node, 0);
    }
    // A timer may change the copy of a node that hears from nobody.
    else if (event.kind === 'sent') this.#touch(event.flight.from, event.at + BACKGROUND_DELAY_MS);
    else if (event.kind === 'delivered' && this.#nodes.has(event.flight.to)) {
      const { from, to, body, sentAt } = event.flight;
      const { role, key } = labelMessage(this.#simulation.header, body);
      const watched = this.#touch(to, role === 'background' ? event.at + BACKGROUND_DELAY_MS : 0);
      const isRepair = this.#repairedAt.get(from) === sentAt;
      if (role === 'data' || key !== null)
        watched?.deliveries.push({ from, key, isRepair, isFromClient: body.kind === 'request' });
    }
  }

  /** Looks at the nodes that may have changed. Call it often: it dates a change by the present time. */
  look(): void {
    const isSmall = this.#simulation.world.nodes.length <= SMALL_CLUSTER_MAX;
    const dueBy = this.#simulation.now + (isSmall ? BACKGROUND_DELAY_MS : 0);
    for (const [node, watched] of this.#nodes) if (watched.dueAt <= dueBy) this.#lookAt(node, watched);
  }

  #lookAt(node: NodeId, watched: WatchedNode): void {
    const { now, world } = this.#simulation;
    const whole = watched.needsWholeView ? world.view(node) : undefined;
    const last = watched.sight;
    watched.sight = whole === undefined || this.#hasOwners ? null : sightOf(this.#simulation, node, whole);
    for (const copy of this.#mayHaveChanged(watched, last)) {
      const { key, probe, changes } = copy.of;
      const view = probe.view(node, whole);
      const shown = holdingOf(copy.of, node, view);
      // A spread is slower, and a long round gets here millions of times.
      const seen: Holding = Object.assign(shown, this.#twin?.writersOn(node, key, shown));
      const before = copy.holding;
      if (before !== null && isSame(before, seen)) continue;
      // A write reaches many nodes in a row, which then share one object. An equal one that comes later may be another write.
      const previous = changes.at(-1);
      const isShared =
        previous !== undefined && now - previous.at <= SHARED_MS && equal(previous.after, seen);
      const after = isShared ? previous.after : seen;
      copy.holding = after;
      changes.push({
        at: now,
        node,
        before,
        after,
        logIndex: logIndexOf(copy.of, view),
        ...causeOf(watched, key),
      });
    }
    watched.deliveries = [];
    if (watched.marks.size > 0) watched.marks.clear();
    watched.dueAt = Infinity;
  }

  /** A hall has over a thousand keys, and few of them change between two looks. */
  #mayHaveChanged({ copies, sight }: WatchedNode, last: Sight | null): Iterable<WatchedCopy> {
    if (sight === null || last?.status !== sight.status) return copies.values();
    // A write of an equal value may leave the data as it is.
    const due = new Set([...(this.#twin?.keys ?? [])].flatMap((key) => copies.get(key) ?? []));
    for (const [store, after] of sight.tables.entries()) {
      const before = last.tables[store] ?? {};
      const keys =
        copies.size > COMPARED_KEYS_MIN ? this.#comparer.changedKeys(before, after) : copies.keys();
      for (const key of keys) {
        const copy = copies.get(key);
        if (copy !== undefined && lookUp(before, key) !== lookUp(after, key)) due.add(copy);
      }
    }
    return due;
  }

  #touch(node: NodeId, dueAt: number): WatchedNode | undefined {
    const watched = this.#nodes.get(node);
    if (watched !== undefined) watched.dueAt = Math.min(watched.dueAt, dueAt);
    return watched;
  }
}

/** Null while the node has hints. */
function sightOf({ world }: Simulation, node: NodeId, whole: ReplicaView): Sight | null {
  const views = storeViews(whole);
  if (views.some(({ hints }) => hints !== undefined && hints.length > 0)) return null;
  const status = `${isRunning(world, node)} ${world.leaders.length} ${views.map(({ role }) => role).join()}`;
  return { tables: views.map(({ data }) => data), status };
}

const NOTHING: readonly StoredValue[] = [];

function holdingOf({ probe, key }: WatchedKey, node: NodeId, view: ReplicaView): Holding {
  const shown = lookUp(view.data, key);
  // A lock on a key that was never written is no value.
  const data = shown?.isLocked === true && shown.values[0] === null ? undefined : shown;
  const hint = hintedValues(view, key);
  const isOwner = probe.holders?.includes(node);
  // A Redis replica may migrate to another master.
  const hasMigrated =
    probe.system.family === 'owner' && probe.holders?.includes(view.leader ?? node) === false;
  // Where the placement is unknown, only a copy shows that a node stores the key.
  const isExpected =
    !hasMigrated &&
    (isOwner ?? (probe.system.family === 'owner' ? servesKey(probe, view) : keepsCopies(view)));
  const isStandIn = hint !== null && isOwner === false;
  const values = isStandIn ? null : (data?.values ?? (isExpected ? NOTHING : null));
  const ids = data?.versions?.map(({ id }) => id) ?? (data === undefined ? [] : [data.version]);
  const leads = leadsKey(probe, node, view);
  return { values, ids, revision: data?.revision, timestamp: data?.timestamp, hint, leads };
}

function logIndexOf({ probe, key }: WatchedKey, { log = [], data }: ReplicaView): number | undefined {
  if (probe.system.id !== 'etcd') return undefined;
  const value = lookUp(data, key)?.values[0];
  const [entry, twin] = log.filter(
    (one) => one.key === key && one.state === 'committed' && one.value === value,
  );
  return twin === undefined ? entry?.index : undefined;
}

function isSame(a: Holding, b: Holding): boolean {
  return (
    a.leads === b.leads &&
    a.timestamp === b.timestamp &&
    equal(a.ids, b.ids) &&
    equal(a.values, b.values) &&
    equal(a.hint, b.hint) &&
    (b.writerIds === undefined || equal(a.writerIds ?? null, b.writerIds)) &&
    (b.hintWriterIds === undefined || equal(a.hintWriterIds ?? null, b.hintWriterIds))
  );
}

/** A log's catch-up carries many keys, so a message without a key may be the cause too. */
function causeOf({ deliveries, marks }: WatchedNode, key: string): Pick<Change, 'from' | 'transfer'> {
  const delivery =
    deliveries.findLast((one) => one.key === key) ?? deliveries.findLast((one) => one.key === null);
  const mark = (['rollback', 'handoff', 'repair'] as const).find((name) => marks.has(name));
  const from = delivery?.from ?? null;
  // A reader repairs a replica. In the background, a replica repairs itself.
  const isByReader = mark === undefined ? delivery?.isRepair : mark === 'repair' && delivery?.isFromClient;
  if (isByReader === true) return { from, transfer: 'read-repair' };
  return { from, transfer: mark === undefined ? 'catch-up' : MARKED_TRANSFERS[mark] };
}
