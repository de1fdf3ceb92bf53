import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

const folder = path.join(import.meta.dirname, '../../../shared/engine/released');
const file = path.join(folder, 'registry.json');

/** The version that released an engine, the commit that it was built from, and the checksum of its file. */
export type Registration = { readonly version: string; readonly commit: string; readonly sha256: string };

/** The released engines, by number. */
export function readRegistry(): Record<string, Registration> {
  return JSON.parse(readFileSync(file, 'utf8')) as Record<string, Registration>;
}

/** Adds an engine to the registry, and regenerates the module from which the product learns of it. */
export function registerEngine(number: number, registration: Registration): void {
  const registry = { ...readRegistry(), [number]: registration };
  const numbers = Object.keys(registry);
  writeFileSync(file, `${JSON.stringify(registry, null, 2)}\n`);
  writeFileSync(
    path.join(folder, 'index.ts'),
    `// Generated from registry.json by \`npm run release\`. Do not edit.
${numbers.map((n) => `import type { Engine as Engine${n} } from './${n}.d.ts';`).join('\n')}

/** The released engines. Each is frozen as \`client/public/engines/NUMBER.js\`. */
export const RELEASED: readonly number[] = [${numbers.join(', ')}];

/** A released engine, as its file exports it. */
export type Released = ${numbers.map((n) => `Engine${n}`).join(' | ')};
`,
  );
}
