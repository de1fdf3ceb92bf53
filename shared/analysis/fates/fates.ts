import { clone, equal } from '../../base/json.ts';
import { groupBy } from '../../base/group-by.ts';
import type { KeySnapshot, Simulation } from '../../engine/api.ts';
import { keySnapshots, storageViews, type Views } from '../../engine/key-snapshot.ts';
import { wordFor } from '../../histories/roles.ts';
import { isWrite, type OperationRecord } from '../../sim/operation.ts';
import { upgradeSnapshot } from '../legacy-versions.ts';
import { upgradeView } from '../legacy-views.ts';
import { isRunning } from '../network/sides.ts';
import type { Entry, Write } from './account.ts';
import { Failovers } from './failovers.ts';
import { KeyHistory } from './key-history.ts';
import type { Fate, Fates, WriteFate } from './model.ts';
import { withRollbacks } from './rollbacks.ts';

/** A transfer changes two keys, and has the worse of its two fates. */
const WORST_FIRST: readonly Fate[] = ['lost', 'conflicting', 'unknown', 'replaced', 'kept'];

const KEPT: WriteFate = { fate: 'kept', cause: null };

/** In both, `basis` is all that the result was computed from. Most events, such as heartbeats, leave it as it is. */
type KeyCache = { readonly history: KeyHistory; basis: unknown; entries: readonly Entry[] };
type Cache = { readonly keys: Map<string, KeyCache>; moment: string; basis: unknown; fates: Fates };
const caches = new WeakMap<Simulation, Cache>();

/**
 * What has become of every write so far. This is the only place that decides it. The result depends on the
 * simulation's state alone, so a screen that started from a checkpoint agrees with one that saw everything.
 */
export function fatesOf(simulation: Simulation): Fates {
  const cache: Cache = caches.get(simulation) ?? {
    keys: new Map(),
    moment: '',
    basis: null,
    fates: new Map(),
  };
  caches.set(simulation, cache);
  const moment = `${simulation.seq} ${simulation.world.counts.events}`;
  if (cache.moment === moment) return cache.fates;
  const views = [...storageViews(simulation)].map(
    ([node, view]) => [node, upgradeView(view, node, simulation)] as const,
  );
  const { world } = simulation;
  const basis = [
    world.operations.length,
    world.operations.filter(({ returned }) => returned === null).length,
    world.wholeSince,
    world.nodes.filter((node) => !isRunning(world, node)),
    views,
  ];
  if (!equal(cache.basis, basis)) {
    const fates = computeFates(simulation, cache.keys, new Map(views));
    if (!areSame(fates, cache.fates)) cache.fates = fates;
    cache.basis = basis;
  }
  cache.moment = moment;
  return cache.fates;
}

function areSame(a: Fates, b: Fates): boolean {
  return (
    a.size === b.size &&
    [...a].every(([id, { fate, cause }]) => b.get(id)?.fate === fate && b.get(id)?.cause === cause)
  );
}

function computeFates(simulation: Simulation, keys: Cache['keys'], views: Views): Fates {
  // Nobody knows what a student's program stores.
  const judged = simulation.plan.system.isExternal ? null : judgeKeys(simulation, keys, views);
  const fates = new Map<string, WriteFate>();
  for (const write of simulation.world.operations.filter(isWrite)) {
    const fate = hadNoEffect(write) ? 'not-applied' : 'unknown';
    fates.set(write.id, judged?.get(write.id) ?? { fate, cause: null });
  }
  return fates;
}

function judgeKeys(simulation: Simulation, keys: Cache['keys'], views: Views): Fates {
  const upgrade = (snapshot: KeySnapshot): KeySnapshot => upgradeSnapshot(snapshot, simulation);
  const past = groupBy(simulation.writeSnapshots ?? [], ({ key }) => key);
  const fates = new Map<string, WriteFate>();
  const snapshotOf = keySnapshots(simulation, views);
  const byKey = writesByKey(simulation);
  const failovers = new Failovers(simulation, views, byKey);
  for (const [key, writes] of byKey) {
    const present = snapshotOf(key);
    const kept = keptSoleWrite(writes, present);
    if (kept !== null) {
      fates.set(kept.id, KEPT);
      continue;
    }
    const cache = keys.get(key) ?? { history: new KeyHistory(upgrade), basis: null, entries: [] };
    keys.set(key, cache);
    const earlier = past.get(key) ?? [];
    const { copies, mayBeAbsent, isComplete, isPartitioned } = present;
    const progress = writes.map(({ operation, position }) =>
      operation.returned === null ? -1 - position : position,
    );
    const basis = [progress, earlier.length, copies, mayBeAbsent, isComplete, isPartitioned];
    if (!equal(cache.basis, basis)) {
      cache.entries = cache.history.judge(writes, earlier, present);
      cache.basis = clone(basis);
    }
    const entries = withRollbacks(simulation, cache.entries, { past: earlier, present }, failovers);
    for (const { operation, fate, cause } of entries) {
      const other = fates.get(operation.id)?.fate;
      if (other !== undefined && WORST_FIRST.indexOf(other) <= WORST_FIRST.indexOf(fate)) continue;
      fates.set(operation.id, { fate, cause: cause === null ? null : (writes[cause]?.operation.id ?? null) });
    }
  }
  return fates;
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
