import { canonical } from '../../base/json.ts';
import type { Table } from '../../base/table.ts';
import type { Simulation, World } from '../../engine/api.ts';
import { isWrite, type NodeId, type OperationRecord, type StoredValue } from '../../sim/operation.ts';
import { hubsIn } from '../hubs.ts';
import { disjointGroups } from '../sides.ts';
import type { Holding } from './copy-history.ts';
import type { Hop, Journey, JourneyStep, NodeState, Version } from './model.ts';
import type { Observations, SentMessage } from './observations.ts';
import type { PlannedStep } from './plan-steps.ts';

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

export function drawJourney(
  simulation: Simulation,
  observed: Observations,
  planned: readonly PlannedStep[],
): Journey {
  const { world } = simulation;
  const { own, rival, probe } = observed;
  const hubs = hubsIn(simulation);
  const shown = new Set([...sampleOf(world), ...(hubs?.nodes ?? []), ...involvedNodes(observed, planned)]);
  const writes = world.operations.filter((one) => one.key === own.key && isWrite(one));
  const versions = new VersionTable(
    [own, ...(rival === null ? [] : [rival]), ...writes.reverse()].filter(isWrite),
  );
  const steps = planned.map((step) => drawStep(observed, step, shown, versions));
  const groups = disjointGroups(world.groups, world.nodes).map(({ name, nodes }) => {
    return { name, size: nodes.length, nodes: nodes.filter((node) => shown.has(node)) };
  });
  return {
    system: probe.system.id,
    requests: { own, rival },
    groups,
    hubs,
    owners: probe.owners,
    versions: versions.all,
    steps,
  };
}

function involvedNodes(
  { own, rival, probe, changes }: Observations,
  planned: readonly PlannedStep[],
): NodeId[] {
  const named = planned.flatMap(({ event }) =>
    'reason' in event ? [event.reason.leader, event.reason.server] : [],
  );
  const special = changes.filter(({ after }) => after.leads || after.hint !== null).map(({ node }) => node);
  const owners = probe.owners !== null && probe.owners.length <= SAMPLE_SIZE ? probe.owners : [];
  const unique = [...new Set([own.node, rival?.node, ...named, ...owners, ...special])];
  return unique.filter((node) => node !== undefined).slice(0, ALL_NODES_MAX);
}

function drawStep(
  { changes, networks }: Observations,
  { event, shownAt, messages }: PlannedStep,
  shown: ReadonlySet<NodeId>,
  versions: VersionTable,
): JourneyStep {
  const {
    links = [],
    isCut = false,
    isolated = null,
    down = [],
  } = networks.findLast(({ at }) => at <= shownAt) ?? networks[0] ?? {};
  const holdings = new Map<NodeId, Holding>();
  for (const { at, node, before, after } of changes)
    if (shown.has(node) && (at <= shownAt || before === null)) holdings.set(node, after);
  const nodes: Table<NodeState> = {};
  for (const [node, { values, timestamp, hint, leads }] of holdings)
    nodes[node] = {
      ...(values !== null && { copy: versions.indexOf(values, timestamp) }),
      ...(hint !== null && { hint: versions.indexOf(hint, undefined) }),
      ...(down.includes(node) ? { isDown: true } : leads && { leads }),
    };
  const hops = hopsOf(messages.filter(({ from, to }) => shown.has(from) && shown.has(to)));
  return { event, at: shownAt, links, isCut, isolated, nodes, hops };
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
  readonly #writes: readonly OperationRecord[];

  /** If several of the `writes` have the same value, the first counts as its author. */
  constructor(writes: readonly OperationRecord[]) {
    this.#writes = writes;
  }

  indexOf(values: readonly StoredValue[], timestamp: number | undefined): number {
    const id = canonical([values, timestamp ?? null]);
    const known = this.#indexes.get(id);
    if (known !== undefined) return known;
    const authors = values.map((value) => {
      const alike = this.#writes.filter((write) => write.value !== null && write.value === value);
      return (
        (alike.find(({ result }) => timestamp !== undefined && result?.timestamp === timestamp) ?? alike[0])
          ?.node ?? null
      );
    });
    this.#indexes.set(id, this.all.length);
    return this.all.push({ values, authors, ...(timestamp !== undefined && { timestamp }) }) - 1;
  }
}
