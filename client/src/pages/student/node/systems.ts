import type { Header } from '#shared/engine/header.ts';
import loaders from '#shared/systems/index.ts?loaders';
import { resolveKnobs, type RunnableSystem } from '#shared/systems/system.ts';

/** Each system is a file of its own, and a student's phone loads the one that its class runs. */
const SYSTEMS = loaders as Readonly<Record<string, (() => Promise<RunnableSystem>) | undefined>>;

/** The stores of a class: a system, and perhaps further ones. */
type Choice = Pick<Header, 'system' | 'stores'>;

/** Throws when the page does not know the system, or cannot load it now. */
export async function loadSystem({ system, stores }: Choice, nodes: number): Promise<RunnableSystem> {
  const main = await load(system);
  return stores === undefined ? main : await loadStores(main, stores, nodes);
}

async function loadStores(
  main: RunnableSystem,
  choices: NonNullable<Header['stores']>,
  nodes: number,
): Promise<RunnableSystem> {
  const [{ withStores }, ...parts] = await Promise.all([
    import('#shared/systems/stores/stores.ts'),
    ...Object.entries(choices).map(async ([name, { system, knobs }]) => {
      const found = await load(system);
      return [name, { system: found, knobs: resolveKnobs(found, knobs, nodes) }] as const;
    }),
  ]);
  return withStores(main, Object.fromEntries(parts));
}

async function load(id: string): Promise<RunnableSystem> {
  const loader = SYSTEMS[id];
  if (loader === undefined) throw new RangeError(`this page does not know the system ${id}`);
  return await loader();
}
