import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { engine } from '#shared/engine/engine.ts';
import { buildEngine } from './build.ts';
import { apiTypes } from './api-types.ts';
import { recordSystems } from './record-systems.ts';
import { writeTypesIfChanged } from './type-files.ts';

const root = path.join(import.meta.dirname, '../../..');

/** Writes the engine's bundle, its types if they are new, and a golden recording of every system. Returns the bundle's SHA-256. */
export async function freezeEngine(): Promise<string> {
  const bundle = await buildEngine();
  writeFileSync(path.join(root, `client/public/engines/${engine.number}.js`), bundle, { flag: 'wx' });
  writeTypesIfChanged(path.join(root, 'shared/engine/released'), engine.number, apiTypes());
  recordSystems(path.join(root, 'test/fixtures/golden'), engine);
  return createHash('sha256').update(bundle).digest('hex');
}
