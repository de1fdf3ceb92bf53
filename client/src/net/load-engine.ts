import { addEngine, missingEngine } from '#shared/engine/engines.ts';
import type { Header } from '#shared/engine/header.ts';
import { importEngine } from './engines.ts';

/** Loads the engine that a recording needs, unless this page already has it. */
export async function loadEngine(header: Pick<Header, 'engine'>): Promise<void> {
  const missing = missingEngine(header);
  if (missing !== null) addEngine(await importEngine(missing));
}
