import { canonical } from '../../base/json.ts';
import { memoizeEach } from '../../base/memoize.ts';
import type { Table } from '../../base/table.ts';
import type { Simulation, World } from '../../engine/api.ts';
import { isWrite, type NodeId, type OperationRecord, type StoredValue } from '../../sim/operation.ts';
import { hubsIn, type Hubs } from '../hubs.ts';
import { disjointGroups, type NamedGroup } from '../sides.ts';
import { isConfirmedWrite, showsWrite, WAIT_MS } from './choose.ts';
import type { Change } from './copy-history.ts';
import { regionsOf } from './key-owner.ts';
import type { Hop, Journey, JourneyStep, NodeState, Version } from './model.ts';
import { observationsByKey, type Observations, type SentMessage } from './observations.ts';
import { SPREAD_MS, type PlannedStep } from './steps/planned-step.ts';
import { isUnchangedBy, recognise } from './write-trail.ts';

/* Turns the planned steps into pictures: which nodes are shown, what each holds, and which messages travel. */

/** More nodes are too small to show a copy each. A larger cluster is shown by a sample, and the nodes that matter. */
const ALL_NODES_MAX = 40;
const SAMPLE_SIZE = 24;
const WAVES_MAX = 5;
/** Messages that are sent within this time of each other belong to one wave. Virtual milliseconds. */
const WAVE_MS = 8;

/** Some nodes of each group, in proportion to its size. */
export function sampleOf(world: World): NodeId[] {
  if (world.nodes.length <= ALL_NODES_MAX) return [...world.nodes];
  return disjointGroups(world.groups, world.nodes).flatMap(({ nodes }) =>
    nodes.slice(-Math.ceil((SAMPLE_SIZE * nodes.length) / world.nodes.length)),
  );
}

/** What all journeys of a round have in common. */
type Layout = {
  readonly groups: readonly NamedGroup[];
  readonly hubs: Hubs | null;
  readonly sample: readonly NodeId[];
};

export function layoutOf(simulation: Simulation): Layout {
  const { world } = simulation;
  return {
    groups: disjointGroups(world.groups, world.nodes),
    hubs: hubsIn(simulation),
    sample: sampleOf(world),
  };
}

export function drawJourney(
  layout: Layout,
  observed: Observations,
  planned: readonly PlannedStep[],
): Journey {
  const { own, rival, probe } = observed;
  const { hubs, sample } = layout;
  const shown = new Set([...sample, ...(hubs?.nodes ?? []), ...involvedNodes(observed, planned)]);
  const versions = new VersionTable(observed);
  const steps = planned.map((step, index) => ({
    ...drawStep(observed, step, shown, versions),
    ...(hasOtherWrites(observed, planned[index - 1]?.shownAt ?? Infinity, step.shownAt) && {
      hasOtherWrites: true as const,
    }),
  }));
  const groups = layout.groups.map(({ name, nodes }) => {
    return { name, size: nodes.length, nodes: nodes.filter((node) => shown.has(node)) };
  });
  const regions = regionsOf(probe)?.map((nodes) => nodes.filter((node) => probe.owners?.includes(node)));
  return {
    system: probe.system.id,
    requests: { own, rival },
    groups,
    hubs,
    owners: probe.holders,
    ...(regions !== undefined && { regions }),
    otherWritesFrom: firstOtherWriteAt(observed, steps[0]?.at ?? own.invoked),
    versions: versions.all,
    steps,
  };
}

function hasOtherWrites(observed: Observations, after: number, until: number): boolean {
  return observationsByKey(observed)
    .flatMap(({ writes }) => writes)
    .filter((write) => write !== observed.own && write !== observed.rival && isConfirmedWrite(write))
    .some(({ invoked, returned }) => invoked > after && (returned ?? Infinity) <= until);
}

/** A write that got no confirmation may arrive at any time. */
function firstOtherWriteAt({ own, rival, writes }: Observations, startAt: number): number | null {
  const mayArrive = (write: OperationRecord): boolean =>
    write.class === 'info' || (write.class === 'ok' && (write.returned ?? Infinity) >= startAt - SPREAD_MS);
  return writes.find((write) => write !== own && write !== rival && mayArrive(write))?.invoked ?? null;
}

function involvedNodes(
  { own, rival, probe, changes, networks }: Observations,
  planned: readonly PlannedStep[],
): NodeId[] {
  const named = planned.flatMap(({ event }) =>
    'reason' in event ? [event.reason?.leader, event.reason?.server, event.reason?.rule?.node] : [],
  );
  const special = changes.filter(({ after }) => after.leads || after.hint !== null).map(({ node }) => node);
  const owners = probe.owners !== null && probe.owners.length <= SAMPLE_SIZE ? probe.owners : [];
  const isolated = networks.flatMap((network) => network.isolated);
  const down = networks.flatMap((network) => network.down);
  const unique = [...new Set([own.node, ...isolated, rival?.node, ...named, ...owners, ...special, ...down])];
  return unique.filter((node) => node !== undefined).slice(0, ALL_NODES_MAX);
}

function drawStep(
  observed: Observations,
  { event, shownAt, messages }: PlannedStep,
  shown: ReadonlySet<NodeId>,
  versions: VersionTable,
): JourneyStep {
  const { networks } = observed;
  const {
    links = [],
    isCut = false,
    isolated = [],
    down = [],
  } = networks.findLast(({ at }) => at <= shownAt) ?? networks[0] ?? {};
  const [latest = [], atDestination] = observationsByKey(observed).map(({ changes }) => {
    const past = changes.filter(
      ({ at, node, before }) => shown.has(node) && (at <= shownAt || before === null),
    );
    return new Map(past.map((change) => [change.node, change]));
  });
  const nodes: Table<NodeState> = {};
  for (const [node, change] of latest) {
    const { values, hint, leads } = change.after;
    const credited = atDestination?.get(node)?.after.values ?? null;
    nodes[node] = {
      ...(values !== null && { copy: versions.ofCopy(change, shownAt) }),
      ...(versions.isFrom(observed.own, change, shownAt) && { hasWrite: true }),
      ...(credited !== null && { destinationCopy: versions.ofValues(credited) }),
      ...(hint !== null && { hint: versions.ofHint(change) }),
      ...(down.includes(node) ? { isDown: true } : leads && { leads }),
      ...(isolated.includes(node) && { isIsolated: true }),
    };
  }
  // A request that is answered after the repair is shown then, when nothing stops its messages any more.
  const canStop = isCut || down.length > 0;
  const hops = hopsOf(
    messages.filter(
      ({ from, to, isStopped, stall }) =>
        shown.has(from) && shown.has(to) && (canStop || stall !== undefined || !isStopped),
    ),
  );
  return { event, at: shownAt, links, isCut, isolated: isolated[0] ?? null, nodes, hops };
}

/** Retransmissions and later rounds fold into the first message on each link. */
function hopsOf(messages: readonly SentMessage[]): Hop[] {
  const hops = new Map<string, Hop>();
  let [wave, waveAt] = [-1, -Infinity];
  for (const { at, from, to, kind, isStopped } of messages.toSorted((a, b) => a.at - b.at)) {
    if (from === to || hops.has(`${from} ${to}`)) continue;
    // Answers to one wave arrive at different times, and belong together all the same.
    const answered = kind === 'data' ? undefined : hops.get(`${to} ${from}`);
    if (answered === undefined && at - waveAt > WAVE_MS) [wave, waveAt] = [wave + 1, at];
    const own = Math.min(WAVES_MAX - 1, answered === undefined ? wave : Math.max(answered.wave + 1, wave));
    wave = Math.max(wave, own);
    hops.set(`${from} ${to}`, { from, to, kind, isStopped, wave: own });
  }
  return [...hops.values()];
}

/** Lists each version once. */
class VersionTable {
  readonly all: Version[] = [];
  readonly #indexes = new Map<string, number>();
  readonly #recognise = memoizeEach((write: OperationRecord) => recognise(this.#observed, write));
  readonly #observed: Observations;
  readonly #followed: readonly OperationRecord[];

  constructor(observed: Observations) {
    this.#observed = observed;
    this.#followed = [observed.own, observed.rival].filter(
      (one): one is OperationRecord => one !== null && isWrite(one),
    );
  }

  ofCopy(change: Change, shownAt: number): number {
    const held = this.#followed.filter((write) => this.isFrom(write, change, shownAt));
    return this.#indexOf(change.after.values ?? [], change.after.timestamp, held);
  }

  /** Once a node has lost a write, the same value there comes from another one, unless a retry has just been confirmed. */
  isFrom(write: OperationRecord, change: Change, shownAt: number): boolean {
    if (isUnchangedBy(this.#observed, write, change, shownAt)) return true;
    const { at, node, after } = change;
    const holds = this.#recognise(write);
    if (at < write.invoked || !holds(after)) return false;
    const lastTryAt = isConfirmedWrite(write) ? (write.returned ?? 0) - WAIT_MS : 0;
    const since = Math.max(write.invoked, at >= lastTryAt ? lastTryAt : 0);
    const earlier = this.#observed.changes.filter(
      (one) => one.node === node && one.at >= since && one.at < at,
    );
    const arrival = earlier.findIndex((one) => holds(one.after));
    return arrival === -1 || earlier.slice(arrival).every((one) => holds(one.after));
  }

  ofValues(values: readonly StoredValue[]): number {
    return this.#indexOf(values, undefined, []);
  }

  /** A hint has no version, so only its value can tell whose it is. */
  ofHint({ at, after }: Change): number {
    const held = this.#followed.filter((write) => at >= write.invoked && showsWrite(after.hint, write));
    return this.#indexOf(after.hint ?? [], undefined, held);
  }

  /** `held`: the followed writes that the values contain. */
  #indexOf(
    values: readonly StoredValue[],
    timestamp: number | undefined,
    held: readonly OperationRecord[],
  ): number {
    const id = canonical([values, timestamp ?? null, held.map((write) => write.id)]);
    const known = this.#indexes.get(id);
    if (known !== undefined) return known;
    // A single value may be the result of a write, such as a stock after a sale.
    const followed = values.map((value) =>
      held.find((write) => values.length === 1 || showsWrite([value], write)),
    );
    const authors = values.map((value, index) => {
      const [only, ...others] = this.#observed.writes.filter(
        (write) => write.value !== null && write.value === value,
      );
      return (followed[index] ?? (others.length === 0 ? only : undefined))?.node ?? null;
    });
    const isFollowed = followed.map((write) => write !== undefined);
    this.#indexes.set(id, this.all.length);
    return this.all.push({ values, authors, isFollowed, ...(timestamp !== undefined && { timestamp }) }) - 1;
  }
}
