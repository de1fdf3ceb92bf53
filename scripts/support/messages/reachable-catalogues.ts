import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { CATALOGUE_FILE } from './catalogue-files.ts';

/** A page's script, or a static or lazy import of a module or component. Types are imported with `import type`. */
const REFERENCE =
  /(?:src=|^\s*(?:import|export) (?!type )[^;]*?|import\()["']([./][^"']+\.(?:ts|svelte))["']/gm;

/** The catalogues that this entry file can load, now or later. `root` is what an absolute reference starts from. */
export function reachableCatalogues(entry: string, root: string): string[] {
  const files = new Set([entry]);
  for (const file of files) {
    for (const [, reference = ''] of readFileSync(file, 'utf8').matchAll(REFERENCE)) {
      const target = path.join(reference.startsWith('/') ? root : path.dirname(file), reference);
      if (target.startsWith(root) && existsSync(target)) files.add(target);
    }
  }
  return [...files].filter((file) => path.basename(file) === CATALOGUE_FILE).sort();
}
