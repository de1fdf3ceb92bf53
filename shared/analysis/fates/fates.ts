import { clone, equal } from '#shared/base/json.ts';
import { groupBy } from '#shared/base/group-by.ts';
import type { KeySnapshot, Simulation } from '#shared/engine/api.ts';
import { keySnapshots, storageViews, type Views } from '#shared/engine/key-snapshot.ts';
import { hasFailoverReader } from '#shared/engine/witness/stores.ts';
import type { VersionLog } from '#shared/engine/witness/versions/version-log.ts';
import { isWholeValueWrite } from '#shared/engine/witness/versions/whole-value.ts';
import type { MemberCopy } from '#shared/engine/witness/witness.ts';
import { witnessOf } from '#shared/engine/witness/witnessed-simulation.ts';
import { wordFor } from '#shared/histories/roles.ts';
import { isWrite, type OperationRecord } from '#shared/sim/operation.ts';
import { storeName } from '#shared/systems/stores/parts.ts';
import { systemFor } from '#shared/systems/system.ts';
import { upgradeSnapshot } from '../legacy-versions.ts';
import { upgradeView } from '../legacy-views.ts';
import { isRunning } from '../network/sides.ts';
import type { Entry, Write } from './account.ts';
import { KeyHistory, type LossRisks } from './key-history.ts';
import type { Fate, Fates, WriteFate } from './model.ts';
import { judgeByVersions } from './observed-versions.ts';
import { WitnessedFates } from './witnessed.ts';

/** A transfer changes two keys, and has the worse of its two fates. */
const WORST_FIRST: readonly Fate[] = ['lost', 'conflicting', 'unknown', 'replaced', 'kept'];

/** These systems apply every change atomically and in one order, so only a lost disk can drop one. */
const ATOMIC_SYSTEMS: readonly string[] = ['etcd', 'zookeeper', 'hbase', 'single-copy', 'two-phase-commit'];

const KEPT: WriteFate = { fate: 'kept', cause: null };

/** What the nodes store: their views, and the witness's copies by store. */
type Evidence = { readonly views: Views; readonly copies: ReadonlyMap<string, readonly MemberCopy[]> };

/** Gives the fates of a key's writes, by operation ID. A write that it leaves out is `unknown`. */
type KeyJudge = (key: string, writes: readonly Write[]) => (readonly [string, WriteFate])[];

/** In each, `basis` is all that the result was computed from. Most events, such as heartbeats, leave it as it is. */
type KeyCache = { readonly history: KeyHistory; basis: unknown; entries: readonly Entry[] };
type VersionsCache = { readonly basis: readonly number[]; readonly fates: ReturnType<KeyJudge> };
type Cache = {
  readonly keys: Map<string, KeyCache>;
  readonly versions: Map<string, VersionsCache>;
  moment: string;
  basis: unknown;
  fates: Fates;
};
const caches = new WeakMap<Simulation, Cache>();

/**
 * What has become of every write so far. This is the only place that decides it. The result depends on the
 * simulation's state alone, so a screen that started from a checkpoint agrees with one that saw everything.
 */
export function fatesOf(simulation: Simulation): Fates {
  const cache: Cache = caches.get(simulation) ?? {
    keys: new Map(),
    versions: new Map(),
    moment: '',
    basis: null,
    fates: new Map(),
  };
  caches.set(simulation, cache);
  const moment = `${simulation.seq} ${simulation.world.counts.events}`;
  if (cache.moment === moment) return cache.fates;
  const { world } = simulation;
  const witness = witnessOf(simulation);
  const evidence = {
    views: viewsOf(simulation),
    copies: witness?.copies() ?? new Map<string, MemberCopy[]>(),
  };
  const basis = [
    world.operations.length,
    world.operations.filter(({ returned }) => returned === null).length,
    world.wholeSince,
    world.nodes.filter((node) => !isRunning(world, node)),
    [...evidence.views],
    witness?.tree.log.length ?? 0,
    witness?.versions?.log.length ?? 0,
    witness?.losses?.snapshots.length ?? null,
    [...evidence.copies.values()].flat().map(({ head, shard }) => [head, shard.id]),
  ];
  if (!equal(cache.basis, basis)) {
    const fates = computeFates(simulation, cache, evidence);
    if (!areSame(fates, cache.fates)) cache.fates = fates;
    cache.basis = basis;
  }
  cache.moment = moment;
  return cache.fates;
}

/** Only the writes that no witness follows are judged by what the nodes show. */
function viewsOf(simulation: Simulation): Views {
  const log = witnessOf(simulation)?.versions?.log;
  const needsViews = (write: OperationRecord): boolean =>
    isWrite(write) &&
    !hadNoEffect(write) &&
    !hasObservedVersions(log, write) &&
    !(hasFailovers(simulation, write.key) && hasFailovers(simulation, write.to ?? write.key));
  if (!simulation.world.operations.some(needsViews)) return new Map();
  return new Map(
    [...storageViews(simulation)].map(([node, view]) => [node, upgradeView(view, node, simulation)]),
  );
}

function hasFailovers({ plan }: Simulation, key: string): boolean {
  return hasFailoverReader(systemFor(plan.system, key).id);
}

function hasObservedVersions(log: VersionLog | undefined, write: OperationRecord): boolean {
  return log?.of(write.key)?.isComplete === true && isWholeValueWrite(write);
}

function areSame(a: Fates, b: Fates): boolean {
  return (
    a.size === b.size &&
    [...a].every(([id, { fate, cause }]) => b.get(id)?.fate === fate && b.get(id)?.cause === cause)
  );
}

function computeFates(simulation: Simulation, cache: Cache, evidence: Evidence): Fates {
  // Nobody knows what a student's program stores.
  const judged = simulation.plan.system.isExternal ? null : judgeKeys(simulation, cache, evidence);
  const fates = new Map<string, WriteFate>();
  for (const write of simulation.world.operations.filter(isWrite)) {
    const fate = hadNoEffect(write) ? 'not-applied' : 'unknown';
    fates.set(write.id, judged?.get(write.id) ?? { fate, cause: null });
  }
  return fates;
}

function judgeKeys(simulation: Simulation, cache: Cache, { views, copies }: Evidence): Fates {
  const bySnapshots = snapshotJudge(simulation, cache.keys, views);
  const log = witnessOf(simulation)?.versions?.log;
  const byVersions = versionJudge(log, cache.versions);
  const byWitness = witnessJudge(simulation, copies);
  const fates = new Map<string, WriteFate>();
  for (const [key, writes] of writesByKey(simulation)) {
    const isObserved = writes.every(({ operation }) => hasObservedVersions(log, operation));
    const judge = isObserved ? byVersions : hasFailovers(simulation, key) ? byWitness : bySnapshots;
    for (const [id, judged] of judge(key, writes)) {
      const other = fates.get(id)?.fate;
      if (other === undefined || WORST_FIRST.indexOf(judged.fate) < WORST_FIRST.indexOf(other))
        fates.set(id, judged);
    }
  }
  return fates;
}

function witnessJudge(simulation: Simulation, copies: Evidence['copies']): KeyJudge {
  const { header, plan, world } = simulation;
  const tree = witnessOf(simulation)?.tree;
  if (tree === undefined || copies.size === 0) return () => [];
  const requests = new Map(
    world.operations.filter(isWrite).map((operation) => {
      const isConfirmed = operation.class === 'ok' && !hadNoEffect(operation);
      return [operation.id, { operation, action: wordFor(operation, plan.system), isConfirmed }];
    }),
  );
  const stores = new Map(
    [...copies].map(([name, ofStore]) => [name, new WitnessedFates(tree, ofStore, requests)]),
  );
  return (key, writes) => {
    const fateOf = stores.get(storeName(header.stores ?? {}, key))?.of(key);
    return fateOf === undefined ? [] : writes.map(({ operation: { id } }) => [id, fateOf(id)]);
  };
}

function versionJudge(log: VersionLog | undefined, cache: Cache['versions']): KeyJudge {
  return (key, writes) => {
    const observed = log?.of(key);
    if (observed === undefined) return [];
    const basis = [observed.moments.length, ...progressOf(writes)];
    const cached = cache.get(key);
    if (cached !== undefined && equal(cached.basis, basis)) return cached.fates;
    const fates = judgeByVersions(writes, observed);
    cache.set(key, { basis, fates });
    return fates;
  };
}

/** Changes whenever a key gets a write, or one of its writes an outcome. */
function progressOf(writes: readonly Write[]): number[] {
  return writes.map(({ operation, position }) => (operation.returned === null ? -1 - position : position));
}

function snapshotJudge(simulation: Simulation, keys: Cache['keys'], views: Views): KeyJudge {
  const upgrade = (snapshot: KeySnapshot): KeySnapshot => upgradeSnapshot(snapshot, simulation);
  const taken = [...(witnessOf(simulation)?.losses?.snapshots ?? []), ...(simulation.writeSnapshots ?? [])];
  // At the same position, the engine's snapshot is the last, because its write follows at once.
  taken.sort((a, b) => a.position - b.position);
  const past = groupBy(taken, ({ key }) => key);
  const snapshotOf = keySnapshots(simulation, views);
  return (key, writes) => {
    const present = snapshotOf(key);
    const kept = keptSoleWrite(writes, present);
    if (kept !== null) return [[kept.id, KEPT]];
    const cache = keys.get(key) ?? { history: new KeyHistory(upgrade), basis: null, entries: [] };
    keys.set(key, cache);
    const earlier = past.get(key) ?? [];
    const { copies, mayBeAbsent, isComplete, isPartitioned } = present;
    const risks = lossRisksOf(simulation, key);
    const basis = [progressOf(writes), earlier.length, copies, mayBeAbsent, isComplete, isPartitioned, risks];
    if (!equal(cache.basis, basis)) {
      cache.entries = cache.history.judge(writes, earlier, present, risks);
      cache.basis = clone(basis);
    }
    return cache.entries.map(({ operation, fate, cause }) => [
      operation.id,
      { fate, cause: cause === null ? null : (writes[cause]?.operation.id ?? null) },
    ]);
  };
}

function lossRisksOf(simulation: Simulation, key: string): LossRisks {
  const { plan } = simulation;
  const system = systemFor(plan.system, key);
  // The settings of an additional store are not known here.
  const isStrongDynamoDb =
    system === plan.system && system.id === 'dynamodb' && plan.knobs['mode'] !== 'global-eventual';
  return {
    isAtomic: isStrongDynamoDb || ATOMIC_SYSTEMS.includes(system.id),
    hadFault: (witnessOf(simulation)?.losses ?? null) !== null,
  };
}

/**
 * A key's only write, if it stored a plain value, was confirmed and is all that the replicas hold. The register rule
 * would call it kept, at many times the cost, and most cells of a canvas are like this.
 */
function keptSoleWrite(writes: readonly Write[], { copies }: KeySnapshot): OperationRecord | null {
  const write = writes[0];
  if (write === undefined || writes.length > 1 || (write.action !== 'reserve' && write.action !== 'write'))
    return null;
  const { operation } = write;
  const isConfirmed = operation.class === 'ok' && operation.returned !== null;
  const isHeld =
    copies.length > 0 && copies.every(({ values }) => values.length === 1 && values[0] === operation.value);
  return isConfirmed && isHeld && operation.options?.['column'] === undefined ? operation : null;
}

function hadNoEffect({ class: outcome, result }: OperationRecord): boolean {
  return outcome === 'fail' || result?.applied === false;
}

function writesByKey({ world, plan, writeSnapshots = [] }: Simulation): Map<string, Write[]> {
  const sides = new Map(writeSnapshots.map(({ position, side }) => [position, side]));
  const byKey = new Map<string, Write[]>();
  for (const [position, operation] of world.operations.entries()) {
    if (!isWrite(operation) || hadNoEffect(operation)) continue;
    const action = wordFor(operation, plan.system);
    const { key, to = key } = operation;
    for (const changed of to === key ? [key] : [key, to]) {
      const writes = byKey.get(changed) ?? [];
      byKey.set(changed, writes);
      writes.push({ operation, action, position, index: writes.length, side: sides.get(position) ?? null });
    }
  }
  return byKey;
}
