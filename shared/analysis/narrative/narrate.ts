import { accountOf, type NetworkAccount } from '../network/account.ts';
import { equal } from '../../base/json.ts';
import type { Simulation } from '../../engine/api.ts';
import type { NodeId } from '../../sim/operation.ts';
import { isCanvas } from '../../workloads/canvas.ts';
import { storedForOthers } from '../copies.ts';
import type { ClusterStatus } from '../situation.ts';
import { isConfirmed, valuesAt, writesIn } from './data.ts';
import { writeAbilityOf, type CopiesFact } from './facts.ts';
import type { Narrative, Partition, Statement } from './model.ts';
import { healOutcome, lostSince, mergeOutcome, uncertainOutcome } from './outcome.ts';
import { describePartition, endPartition, namedSides } from './partition.ts';

/** More than a replay has samples, so only a very long live class forgets its oldest lines. */
const LINES_MAX = 4000;

type Cluster = {
  readonly simulation: Simulation;
  readonly situation: NetworkAccount;
  readonly running: readonly NodeId[];
};

/**
 * Continues a narrative with the cluster's current state. Times never go back. The wall, the guide, screen readers, key
 * moments, the replay and the report all take their facts from here.
 */
export function narrate(before: Narrative, simulation: Simulation, assessed: ClusterStatus): Narrative {
  const { now } = simulation;
  const situation = accountOf(simulation, assessed);
  if (situation.fault.partition !== null) {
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
  if (running.length === 0) return { phase: 'down', fact: { kind: 'all-down' } };
  if (partition?.convergedAt === null) return { phase: 'healed', fact: healingFact(cluster, partition) };
  if (conflictKey !== null && situation.conflicts > 0)
    return { phase: 'conflict', fact: conflictFact(cluster, conflictKey) };
  const phase = lines.at(-1)?.phase;
  const isNews = partition?.convergedAt === simulation.now || phase === 'conflict';
  const isStanding =
    (phase === 'healed' || phase === 'merged') && running.length === simulation.world.nodes.length;
  if (isNews || isStanding) {
    const lost = lostSince(simulation, lostBefore);
    const uncertain = lost.length === 0 ? uncertainOutcome(simulation) : null;
    if (uncertain !== null) return { phase: conflictKey === null ? 'healed' : 'merged', fact: uncertain };
    if (conflictKey !== null) return { phase: 'merged', fact: mergeOutcome(simulation, conflictKey, lost) };
    if (partition !== null) return { phase: 'healed', fact: healOutcome(simulation, partition, lost) };
  }
  return describeEveryday(cluster);
}

function say(narrative: Narrative, at: number, statement: Statement): Narrative {
  const last = narrative.lines.at(-1);
  if (last?.phase === statement.phase && equal(last.fact, statement.fact)) return narrative;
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
  { conflictingKeys: keys }: NetworkAccount,
  { conflictKey, partition }: Narrative,
): string | null {
  return [conflictKey, partition?.key, keys[0]].find((key) => keys.includes(key ?? '')) ?? conflictKey;
}

function hasRivalBuyers({ simulation, situation }: Cluster): boolean {
  return simulation.plan.workload.id === 'seats' && situation.conflicts > 0;
}

function healingFact(cluster: Cluster, partition: Partition): CopiesFact {
  if (hasRivalBuyers(cluster))
    return { kind: 'rival-buyers', seats: cluster.situation.conflictingKeys, isHealing: true };
  const keys = openKeys(cluster, partition);
  return isCanvas(cluster.simulation.header)
    ? { kind: 'cells-differ', cells: keys.length }
    : { kind: 'keys-differ', keys };
}

function conflictFact(cluster: Cluster, key: string): CopiesFact {
  const { simulation, situation, running } = cluster;
  if (hasRivalBuyers(cluster))
    return { kind: 'rival-buyers', seats: situation.conflictingKeys, isHealing: false };
  if (isCanvas(simulation.header)) return { kind: 'cell-conflicts' };
  return { kind: 'conflict', key, versions: valuesAt(simulation, key, running) };
}

function describeEveryday({ simulation, situation, running }: Cluster): Statement {
  const { world, plan } = simulation;
  const [side] = namedSides(simulation, situation);
  const ability = side === undefined || plan.system.isExternal ? null : writeAbilityOf(side);
  const down = world.nodes.filter((node) => !running.includes(node));
  if (down.length > 0) return { phase: 'down', fact: { kind: 'some-down', down, rest: ability } };
  const phase = 'connected';
  const nodes = running.length;
  if (ability !== null && ability !== 'can' && ability !== 'partly')
    return { phase, fact: { kind: 'connected-unavailable', nodes, ability } };
  const confirmed = writesIn(simulation, 0, null).filter(isConfirmed).length;
  const lost = confirmed === 0 ? 0 : lostSince(simulation, []).length;
  return {
    phase,
    fact: lost > 0 ? { kind: 'connected-with-losses', nodes, lost } : { kind: 'connected', nodes, confirmed },
  };
}
