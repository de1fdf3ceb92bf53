import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { enginesWithTypes } from './type-files.ts';

const RELEASED_FOLDER = path.join(import.meta.dirname, '../../../shared/engine/released');
const REGISTRY = 'registry.json';

/** The version that released an engine, the commit that it was built from, and the checksum of its file. */
export type Registration = { readonly version: string; readonly commit: string; readonly sha256: string };

/** The released engines, by number. */
export function readRegistry(folder = RELEASED_FOLDER): Record<string, Registration> {
  return JSON.parse(readFileSync(path.join(folder, REGISTRY), 'utf8')) as Record<string, Registration>;
}

/** Adds an engine to the registry, and regenerates the module from which the product learns of it. */
export function registerEngine(number: number, registration: Registration, folder = RELEASED_FOLDER): void {
  const registry = { ...readRegistry(folder), [number]: registration };
  const numbers = Object.keys(registry);
  const typed = enginesWithTypes(folder);
  writeFileSync(path.join(folder, REGISTRY), `${JSON.stringify(registry, null, 2)}\n`);
  writeFileSync(
    path.join(folder, 'index.ts'),
    `// Generated from registry.json by \`npm run release\`. Do not edit.
${typed.map((n) => `import type { Engine as Engine${n} } from './${n}.d.ts';`).join('\n')}

/** The released engines. Each is frozen as \`client/public/engines/NUMBER.js\`. */
export const RELEASED: readonly number[] = [${numbers.join(', ')}];

/** A released engine, as its file exports it. */
export type Released = ${typed.map((n) => `Engine${n}`).join(' | ')};
`,
  );
}
