import { lostWrites } from '../checker/losses.ts';
import { heldBy } from './observation.ts';
import type { Simulation } from '../engine/api.ts';
import { storedForOthers } from './copies.ts';
import { judgeableOf } from '../histories/judgeable.ts';
import { dataOperations } from '../sim/operation.ts';

/** So many of the latest operations are looked at: the wall tells of no others, and all of a long run would take long. */
const LATEST = 60;

/** Ids of late writes that were answered with ok and that no replica has kept, nor anything newer. */
export function lostLately(simulation: Simulation): ReadonlySet<string> {
  const operations = dataOperations(simulation.world.operations).slice(-LATEST);
  if (operations.length === 0 || simulation.plan.system.isExternal) return new Set();
  const held = heldBy(simulation);
  const { parts } = judgeableOf({ header: simulation.header, operations });
  const lost = parts.flatMap(({ history }) => lostWrites(history, held));
  // What a node keeps for another one is on its way, though no replica has it.
  const onTheWay = new Set(storedForOthers(simulation));
  const found = lost.flatMap(({ at }) => operations[at] ?? []);
  return new Set(found.flatMap(({ id, key }) => (onTheWay.has(key) ? [] : [id])));
}
