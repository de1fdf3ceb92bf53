import { platform } from '#platform';
import type { Engine } from '../shared/engine/api.ts';
import { addEngine, missingEngine } from '../shared/engine/engines.ts';
import type { Header } from '../shared/engine/header.ts';
import { adopt, type Released } from '../shared/engine/released.ts';

/** Where the files of released engines register themselves. */
const shelf = globalThis as { quorumCallEngines?: Readonly<Record<number, Released>> };

/** Sees to it that a recording can be played here: loads its engine unless that is the program's own. */
export async function loadEngine(header: Pick<Header, 'engine'>): Promise<void> {
  const missing = missingEngine(header);
  if (missing !== null) addEngine(await readEngine(missing));
}

/** A released engine from its file. Throws when there is none. */
export async function readEngine(number: number): Promise<Engine> {
  await platform.importEngine(number);
  const found = shelf.quorumCallEngines?.[number];
  if (found === undefined) throw new Error(`engines/${number}.js: has no engine ${number}`);
  return adopt(found);
}
