import { equal } from '../../base/json.ts';
import { lookUp } from '../../base/table.ts';
import { labelMessage } from '../../describe/messages/index.ts';
import type { Simulation } from '../../engine/api.ts';
import type { NodeId, StoredValue } from '../../sim/operation.ts';
import type { MarkName, ReplicaView } from '../../sim/protocol.ts';
import type { TimelineEvent } from '../../sim/timeline.ts';
import { keepsCopies } from '../empty-copy.ts';
import { leadsKey } from './key-owner.ts';
import { KeyProbe } from './key-probe.ts';
import type { Transfer } from './model.ts';

/** What one node holds of a key. `values` is null if it does not store the key. */
export type Holding = {
  readonly values: readonly StoredValue[] | null;
  /** The version of each value. With `revision` and `timestamp`, it tells equal values apart. */
  readonly ids: readonly string[];
  readonly revision: number | undefined;
  readonly timestamp: number | undefined;
  /** Stored for a replica that is out of reach. */
  readonly hint: readonly StoredValue[] | null;
  readonly leads: boolean;
};

/** `from`: the sender of the message that caused it, if one did. `at`: virtual milliseconds. */
export type Change = {
  readonly at: number;
  readonly node: NodeId;
  readonly before: Holding | null;
  readonly after: Holding;
  readonly from: NodeId | null;
  readonly transfer: Transfer;
};

type WatchedKey = { readonly key: string; readonly probe: KeyProbe; readonly changes: Change[] };
/** `isRepair`: its sender announced it as a repair. */
type Delivery = {
  readonly from: NodeId;
  readonly key: string | null;
  readonly isRepair: boolean;
  readonly isFromClient: boolean;
};
type WatchedNode = {
  readonly holdings: Map<WatchedKey, Holding | null>;
  /** Since the last look. */
  deliveries: Delivery[];
  marks: Set<MarkName>;
  dueAt: number;
};

/** A heartbeat seldom changes a copy, so its receiver is looked at later. Virtual milliseconds. */
const BACKGROUND_DELAY_MS = 400;
/** For more keys, one view of everything is cheaper than one of each. */
const SINGLE_VIEWS_MAX = 3;
const MARKED_TRANSFERS = { rollback: 'rollback', handoff: 'handoff', repair: 'anti-entropy' } as const;

/** Records how the copies of some keys change, and what changed them. */
export class CopyHistory {
  readonly #simulation: Simulation;
  readonly #keys = new Map<string, WatchedKey>();
  readonly #nodes = new Map<NodeId, WatchedNode>();
  /** When each node last announced a repair. */
  readonly #repairedAt = new Map<NodeId, number>();

  /** `watched`: each key with the nodes at which to watch it. Pass the simulation's events to `observe`. */
  constructor(simulation: Simulation, watched: ReadonlyMap<string, readonly NodeId[]>) {
    this.#simulation = simulation;
    for (const [key, nodes] of watched) {
      const watchedKey = { key, probe: new KeyProbe(simulation, key), changes: [] };
      this.#keys.set(key, watchedKey);
      for (const node of nodes) {
        const entry = this.#nodes.get(node) ?? {
          holdings: new Map(),
          deliveries: [],
          marks: new Set(),
          dueAt: 0,
        };
        this.#nodes.set(node, entry);
        entry.holdings.set(watchedKey, null);
      }
    }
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
    } else if (event.kind === 'invoked' || event.kind === 'finished') this.#touch(event.node, 0);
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
    const { now, world } = this.#simulation;
    for (const [node, watched] of this.#nodes) {
      if (watched.dueAt > now) continue;
      const whole = watched.holdings.size > SINGLE_VIEWS_MAX ? world.view(node) : undefined;
      for (const [watchedKey, before] of watched.holdings) {
        const { key, probe, changes } = watchedKey;
        const after = holdingOf(watchedKey, node, probe.view(node, whole));
        if (before !== null && isSame(before, after)) continue;
        watched.holdings.set(watchedKey, after);
        changes.push({ at: now, node, before, after, ...causeOf(watched, key) });
      }
      Object.assign(watched, { deliveries: [], marks: new Set(), dueAt: Infinity });
    }
  }

  #touch(node: NodeId, dueAt: number): WatchedNode | undefined {
    const watched = this.#nodes.get(node);
    if (watched !== undefined) watched.dueAt = Math.min(watched.dueAt, dueAt);
    return watched;
  }
}

const NOTHING: readonly StoredValue[] = [];

function holdingOf({ probe, key }: WatchedKey, node: NodeId, view: ReplicaView): Holding {
  const shown = lookUp(view.data, key);
  // A lock on a key that was never written is no value.
  const data = shown?.isLocked === true && shown.values[0] === null ? undefined : shown;
  const hint = view.hints?.findLast((one) => one.key === key)?.values ?? null;
  const isOwner = probe.holders?.includes(node);
  // Where the placement is unknown, only a copy shows that a node stores the key.
  const isExpected = isOwner ?? (probe.system.family !== 'owner' && keepsCopies(view));
  const isStandIn = hint !== null && isOwner === false;
  const values = isStandIn ? null : (data?.values ?? (isExpected ? NOTHING : null));
  const ids = data?.versions?.map(({ id }) => id) ?? (data === undefined ? [] : [data.version]);
  const leads = leadsKey(probe, node, view);
  return { values, ids, revision: data?.revision, timestamp: data?.timestamp, hint, leads };
}

function isSame(a: Holding, b: Holding): boolean {
  return (
    a.leads === b.leads &&
    a.timestamp === b.timestamp &&
    equal(a.ids, b.ids) &&
    equal(a.values, b.values) &&
    equal(a.hint, b.hint)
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
