import { addEngine, missingEngine } from '../../../shared/engine/engines.ts';
import type { Header } from '../../../shared/engine/header.ts';
import { importEngine } from './engines.ts';

/** Sees to it that a recording can be played here: loads its engine unless that is the page's own. */
export async function loadEngine(header: Pick<Header, 'engine'>): Promise<void> {
  const missing = missingEngine(header);
  if (missing !== null) addEngine(await importEngine(missing));
}
