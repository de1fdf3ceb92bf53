import { platform } from '#platform';
import type { Engine } from '#shared/engine/api.ts';
import { addEngine, missingEngine } from '#shared/engine/engines.ts';
import type { Header } from '#shared/engine/header.ts';
import { adopt, type Released } from '#shared/engine/released.ts';

/** Where the files of released engines register themselves. */
const shelf = globalThis as { quorumCallEngines?: Readonly<Record<number, Released>> };

/** Loads the engine that a recording needs, unless it is the built-in one. */
export async function loadEngine(header: Pick<Header, 'engine'>): Promise<void> {
  const missing = missingEngine(header);
  if (missing !== null) addEngine(await readEngine(missing));
}

/** Loads a released engine from its file. Throws if there is none. */
export async function readEngine(number: number): Promise<Engine> {
  await platform.importEngine(number);
  const found = shelf.quorumCallEngines?.[number];
  if (found === undefined) throw new Error(`engines/${number}.js: has no engine ${number}`);
  return adopt(found);
}
