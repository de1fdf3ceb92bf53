import { equal } from '../../base/json.ts';
import { groupBy } from '../../checker/history.ts';
import type { KeySnapshot, Simulation } from '../../engine/api.ts';
import { keySnapshots, storageViews } from '../../engine/key-snapshot.ts';
import { wordFor } from '../../histories/roles.ts';
import { isWrite, type OperationRecord } from '../../sim/operation.ts';
import { upgradeView } from '../legacy-views.ts';
import type { Write } from './account.ts';
import { KeyHistory } from './key-history.ts';
import type { Fate, Fates, WriteFate } from './model.ts';

/** A transfer changes two keys, and has the worse of its two fates. */
const WORST_FIRST: readonly Fate[] = ['lost', 'conflicting', 'unknown', 'replaced', 'kept'];

type SnapshotOf = (key: string) => KeySnapshot;

/** `basis`: all that the fates were computed from. Most events, such as heartbeats, leave it as it is. */
type Cache = { readonly keys: Map<string, KeyHistory>; moment: string; basis: unknown; fates: Fates };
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
  const snapshotOf = keySnapshots(simulation, new Map(views));
  const writes = simulation.world.operations.filter(isWrite);
  const basis = (): unknown => [
    writes.length,
    writes.filter(({ returned }) => returned === null).length,
    [...cache.keys.keys()].map((key) => ({ ...snapshotOf(key), at: 0 })),
  ];
  if (!equal(cache.basis, basis())) {
    cache.fates = computeFates(simulation, cache.keys, snapshotOf);
    cache.basis = basis();
  }
  cache.moment = moment;
  return cache.fates;
}

function computeFates(
  simulation: Simulation,
  histories: Map<string, KeyHistory>,
  snapshotOf: SnapshotOf,
): Fates {
  // Nobody knows what a student's program stores.
  const judged = simulation.plan.system.isExternal ? null : judgeKeys(simulation, histories, snapshotOf);
  const fates = new Map<string, WriteFate>();
  for (const write of simulation.world.operations.filter(isWrite)) {
    const fate = hadNoEffect(write) ? 'not-applied' : 'unknown';
    fates.set(write.id, judged?.get(write.id) ?? { fate, cause: null });
  }
  return fates;
}

function judgeKeys(
  simulation: Simulation,
  histories: Map<string, KeyHistory>,
  snapshotOf: SnapshotOf,
): Fates {
  const past = groupBy(simulation.writeSnapshots ?? [], ({ key }) => key);
  const fates = new Map<string, WriteFate>();
  for (const [key, writes] of writesByKey(simulation)) {
    const history = histories.get(key) ?? new KeyHistory();
    histories.set(key, history);
    for (const { operation, fate, cause } of history.judge(writes, past.get(key) ?? [], snapshotOf(key))) {
      const other = fates.get(operation.id)?.fate;
      if (other !== undefined && WORST_FIRST.indexOf(other) <= WORST_FIRST.indexOf(fate)) continue;
      fates.set(operation.id, { fate, cause: cause === null ? null : (writes[cause]?.operation.id ?? null) });
    }
  }
  return fates;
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
