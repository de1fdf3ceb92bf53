import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { isCatalogue } from '#server/platform/translations/catalogue-files.ts';

/** How the catalogues of a page are divided among the files of each language. */
export type Division = {
  /** The first is the main file, which has no name. */
  readonly files: readonly { readonly name: string; readonly catalogues: readonly string[] }[];
  /** The further files that each part of the page needs, as positions in `files`. */
  readonly filesOfPart: Readonly<Record<string, readonly number[]>>;
};

type Reference = { readonly target: string; readonly part: string | undefined };

/** A page's script, or a static, glob or lazy import of a module or component. Types are imported with `import type`. */
const REFERENCE =
  /(?:src=|^\s*import |^\s*(?:import|export) (?!type )[^;]*? from |import\.meta\.glob[^(]*\(\s*|(?:withTranslation\(\s*'([\w-]+)',\s*\(\) =>\s*)?import\()["']((?:[./]|#(?:client|shared)\/)[^"']+\.(?:ts|svelte))["']/gm;

/** What more parts share is needed on most boards, and stays in the main file. */
const SHARED_FILE_MAX_PARTS = 4;
/** What several parts share is worth a request from this much source. Less stays in the main file. */
const SHARED_FILE_MIN_BYTES = 3000;

/**
 * Divides the catalogues that these entry files can load, now or later. One that only `withTranslation` leads to goes in
 * the file of that part, or of the smaller of two parts. Three or four parts that share many messages get a
 * file for them. `root` is what an absolute reference starts from.
 */
export function divideCatalogues(entries: readonly string[], root: string): Division {
  const graph = importGraph(entries, root);
  const references = [...graph.values()].flat();
  const main = new Set(cataloguesFrom(entries, graph));
  const parts = [...new Set(references.flatMap(({ part }) => part ?? []))]
    .sort()
    .map((name) => {
      const starts = references.filter(({ part }) => part === name).map(({ target }) => target);
      return { name, needs: cataloguesFrom(starts, graph).filter((catalogue) => !main.has(catalogue)) };
    })
    .sort((a, b) => sizeOf(a.needs) - sizeOf(b.needs));
  const usersOf = (catalogue: string): string[] =>
    parts.filter(({ needs }) => needs.includes(catalogue)).map(({ name }) => name);
  const needed = [...new Set(parts.flatMap(({ needs }) => needs))].sort();
  const fileOf = (catalogue: string): string => {
    const users = usersOf(catalogue);
    if (users.length <= 2) return users[0] ?? '';
    const shared = needed.filter((other) => usersOf(other).join() === users.join());
    const hasOwnFile = users.length <= SHARED_FILE_MAX_PARTS && sizeOf(shared) >= SHARED_FILE_MIN_BYTES;
    return hasOwnFile ? users.toSorted().join('-') : '';
  };
  const cataloguesIn = (name: string): string[] => needed.filter((catalogue) => fileOf(catalogue) === name);

  const names = new Set([...parts.map(({ name }) => name), ...needed.map(fileOf)]);
  const ownFiles = [...names]
    .map((name) => ({ name, catalogues: cataloguesIn(name) }))
    .filter(({ name, catalogues }) => name !== '' && catalogues.length > 0);
  const positionsOf = (needs: readonly string[]): number[] =>
    ownFiles.flatMap(({ catalogues }, index) =>
      catalogues.some((one) => needs.includes(one)) ? [index + 1] : [],
    );
  return {
    files: [{ name: '', catalogues: [...main, ...cataloguesIn('')].sort() }, ...ownFiles],
    filesOfPart: Object.fromEntries(parts.map(({ name, needs }) => [name, positionsOf(needs)])),
  };
}

function importGraph(entries: readonly string[], root: string): Map<string, Reference[]> {
  const graph = new Map(entries.map((entry): [string, Reference[]] => [entry, []]));
  for (const [file, references] of graph) {
    for (const [, part, reference = ''] of readFileSync(file, 'utf8').matchAll(REFERENCE)) {
      for (const target of filesAt(resolve(reference, file, root))) {
        references.push({ target, part });
        if (!graph.has(target)) graph.set(target, []);
      }
    }
  }
  return graph;
}

function resolve(reference: string, importer: string, root: string): string {
  if (reference.startsWith('#')) return path.join(root, '..', reference.slice(1));
  return path.join(reference.startsWith('/') ? root : path.dirname(importer), reference);
}

/** One folder of the pattern may be `*`. */
function filesAt(pattern: string): string[] {
  const [parent = '', rest] = pattern.split(`${path.sep}*${path.sep}`);
  const files =
    rest === undefined ? [pattern] : readdirSync(parent).map((folder) => path.join(parent, folder, rest));
  return files.filter((file) => existsSync(file));
}

function sizeOf(files: readonly string[]): number {
  return files.reduce((sum, file) => sum + statSync(file).size, 0);
}

/** It does not enter another part. */
function cataloguesFrom(
  starts: readonly string[],
  graph: ReadonlyMap<string, readonly Reference[]>,
): string[] {
  const files = new Set(starts);
  for (const file of files)
    for (const { target, part } of graph.get(file) ?? []) if (part === undefined) files.add(target);
  return [...files].filter(isCatalogue).sort();
}
