import type { Simulation } from '../../engine/api.ts';
import type { NodeId } from '../../sim/operation.ts';
import { isCanvas } from '../../workloads/canvas.ts';
import { storedForOthers } from '../copies.ts';
import { withStranded, type SituationView } from '../sides.ts';
import type { Situation } from '../situation.ts';
import { isConfirmed, valuesAt, writesIn } from './data.ts';
import type { Line, Narrative, Partition } from './model.ts';
import { healOutcome, lossVerdict, lostSince, mergeOutcome, uncertainOutcome } from './outcome.ts';
import { describePartition, endPartition, namedSides } from './partition.ts';
import { abilityText, confirmedWritesWere, keysText, quotedValue, someOf, writeCount } from './words.ts';

/** More than a replay has samples, so only a very long live class forgets its oldest lines. */
const LINES_MAX = 4000;

type Cluster = {
  readonly simulation: Simulation;
  readonly situation: SituationView;
  readonly running: readonly NodeId[];
};
type Statement = Omit<Line, 'at'>;

/**
 * Continues a narrative with the cluster's current state. Times never go back. The wall, the guide, screen readers, key
 * moments, the replay and the report all take their sentences from here.
 */
export function narrate(before: Narrative, simulation: Simulation, assessed: Situation): Narrative {
  const { now, world } = simulation;
  const situation = withStranded(assessed, simulation);
  if (world.wholeSince === null || situation.sides.length > 1) {
    const from = before.partition?.until === null ? before.partition.from : null;
    const lostBefore = from === null ? lostSince(simulation, []).map(({ id }) => id) : before.lostBefore;
    const { partition, ...statement } = describePartition(simulation, situation, from);
    return say({ ...before, partition, conflictKey: null, lostBefore }, now, statement);
  }
  const cluster = { simulation, situation, running: situation.sides.flatMap(({ nodes }) => nodes) };
  const partition = before.partition === null ? null : afterHeal(cluster, before.partition);
  const next = { ...before, partition, conflictKey: conflictKeyIn(situation, before) };
  return say(next, now, describeWhole(cluster, next));
}

/** The outcome of a heal or a merge stays until the next fault, however much the class writes. */
function describeWhole(
  cluster: Cluster,
  { lines, partition, conflictKey, lostBefore }: Narrative,
): Statement {
  const { simulation, situation, running } = cluster;
  if (running.length === 0) return { phase: 'down', text: 'No node is running.' };
  if (partition?.convergedAt === null) return { phase: 'healed', text: healingText(cluster, partition) };
  if (conflictKey !== null && situation.conflicts > 0)
    return { phase: 'conflict', text: conflictText(cluster, conflictKey) };
  const phase = lines.at(-1)?.phase;
  const isNews = partition?.convergedAt === simulation.now || phase === 'conflict';
  const isStanding =
    (phase === 'healed' || phase === 'merged') && running.length === simulation.world.nodes.length;
  if (isNews || isStanding) {
    const lost = lostSince(simulation, lostBefore);
    const uncertain = lost.length === 0 ? uncertainOutcome(simulation) : null;
    if (uncertain !== null) return { phase: conflictKey === null ? 'healed' : 'merged', ...uncertain };
    if (conflictKey !== null) return { phase: 'merged', ...mergeOutcome(simulation, conflictKey, lost) };
    if (partition !== null) return { phase: 'healed', ...healOutcome(simulation, partition, lost) };
  }
  return describeEveryday(cluster);
}

function say(narrative: Narrative, at: number, statement: Statement): Narrative {
  const last = narrative.lines.at(-1);
  if (last?.phase === statement.phase && last.text === statement.text) return narrative;
  return { ...narrative, lines: [...narrative.lines.slice(1 - LINES_MAX), { at, ...statement }] };
}

/** The keys that were written during a partition, and whose copies still differ. */
function openKeys({ simulation, situation }: Cluster, { from, until }: Partition): string[] {
  const open = new Set([...situation.divergedKeys, ...storedForOthers(simulation)]);
  return [...new Set(writesIn(simulation, from, until).map(({ key }) => key))].filter((key) => open.has(key));
}

function afterHeal(cluster: Cluster, partition: Partition): Partition {
  if (partition.convergedAt !== null) return partition;
  const { now, world } = cluster.simulation;
  const healedAt = world.wholeSince !== null && world.wholeSince >= partition.from ? world.wholeSince : now;
  const healed = partition.until === null ? endPartition(cluster.simulation, partition, healedAt) : partition;
  return { ...healed, convergedAt: openKeys(cluster, healed).length > 0 ? null : now };
}

function conflictKeyIn(
  { conflictingKeys: keys }: SituationView,
  { conflictKey, partition }: Narrative,
): string | null {
  return [conflictKey, partition?.key, keys[0]].find((key) => keys.includes(key ?? '')) ?? conflictKey;
}

function hasRivalBuyers({ simulation, situation }: Cluster): boolean {
  return simulation.plan.workload.id === 'seats' && situation.conflicts > 0;
}

function rivalBuyers({ situation: { conflictingKeys: seats } }: Cluster): string {
  return `${someOf(seats)} ${seats.length === 1 ? 'has' : 'each have'} more than one buyer`;
}

function healingText(cluster: Cluster, partition: Partition): string {
  if (hasRivalBuyers(cluster)) return `The network has healed, but ${rivalBuyers(cluster)}.`;
  return `The network has healed, but the copies of ${keysText(cluster.simulation, openKeys(cluster, partition))} still differ.`;
}

function conflictText(cluster: Cluster, key: string): string {
  if (hasRivalBuyers(cluster)) return `The copies conflict: ${rivalBuyers(cluster)}.`;
  if (isCanvas(cluster.simulation.header))
    return 'The cells that were promised twice hold conflicting versions, which somebody must merge.';
  const versions = valuesAt(cluster.simulation, key, cluster.running);
  if (versions.length < 2) return `Some copies of ${key} hold conflicting versions.`;
  const listed = versions.length > 2 ? '' : `, ${someOf(versions.map(quotedValue))}`;
  return `The copies of ${key} hold ${versions.length} conflicting versions${listed}, which somebody must merge.`;
}

function describeEveryday({ simulation, situation, running }: Cluster): Statement {
  const { world, plan } = simulation;
  const [side] = namedSides(simulation, situation);
  const isKnown = side !== undefined && !plan.system.isExternal;
  const down = world.nodes.filter((node) => !running.includes(node));
  if (down.length > 0) {
    const others = isKnown ? `, and the rest ${abilityText(side)}` : '';
    const text = `${someOf(down)} ${down.length === 1 ? 'is' : 'are'} not running${others}.`;
    return { phase: 'down', text, lacksQuorum: side?.lacksQuorum === true };
  }
  const phase = 'connected';
  const all = running.length === 1 ? 'The only node is running' : `All ${running.length} nodes are connected`;
  if (isKnown && side.ability !== 'can' && side.ability !== 'partly')
    return { phase, text: `${all}, but the cluster ${abilityText(side)}.` };
  const confirmed = writesIn(simulation, 0, null).filter(isConfirmed).length;
  if (confirmed === 0) return { phase, text: `${all}, and no write has been confirmed yet.` };
  const lost = lostSince(simulation, []);
  if (lost.length > 0)
    return {
      phase,
      verdict: lossVerdict(lost),
      text: `${all}, but ${confirmedWritesWere(lost.length)} lost.`,
    };
  return {
    phase,
    text: `${all}, and ${writeCount(confirmed)} ${confirmed === 1 ? 'has' : 'have'} been confirmed.`,
  };
}
