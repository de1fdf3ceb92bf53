import loaders from '#shared/systems/index.ts?loaders';
import type { RunnableSystem } from '#shared/systems/system.ts';

/*
 * In the built worker, the engine imports this module in place of `shared/systems/index.ts`, so it knows only the
 * systems that have been loaded: see `scripts/support/build/solo-worker.ts`.
 */
export const SYSTEMS: RunnableSystem[] = [];

export function findSystem(id: string): RunnableSystem | undefined {
  return SYSTEMS.find((system) => system.id === id);
}

/** Loads these systems. For null, or if one is unknown, it loads all, so that the engine's error can list them. */
export async function loadSystems(ids: readonly string[] | null): Promise<void> {
  const known = Object.entries(loaders);
  const isEachKnown = ids?.every((id) => Object.hasOwn(loaders, id)) === true;
  const wanted = isEachKnown ? known.filter(([id]) => ids.includes(id)) : known;
  const loaded = await Promise.all(wanted.flatMap(([, load]) => load?.() ?? []));
  SYSTEMS.splice(0, SYSTEMS.length, ...(loaded as RunnableSystem[]));
}
