import path from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { filesOf } from './chunk-files.ts';

const LAZY_IMPORT = /\bimport\((["'`])\.\/([\w.-]+\.js)\1\)/g;

/**
 * Sends every lazy import of the pages through `client/src/net/import-chunk.ts`, with the files that it needs.
 * It runs last, because Vite finds each chunk's stylesheets by looking for these imports.
 */
export function chunkImports(): Plugin {
  return {
    name: 'chunk-imports',
    // A file's name is chosen before this plugin rewrites it, and browsers cache it for good. Count up if the call changes.
    // Other files keep their names, so that a page and its worker share one download of a lesson.
    augmentChunkHash: ({ dynamicImports }) => (dynamicImports.length > 0 ? 'chunk-imports 2' : undefined),
    generateBundle: {
      order: 'post',
      handler(_options, bundle) {
        for (const file of Object.values(bundle)) if (file.type === 'chunk') rewriteImports(file, bundle);
      },
    },
  };
}

/** The calls share one table of names, because many need the same files. */
function rewriteImports(chunk: Rolldown.OutputChunk, bundle: Rolldown.OutputBundle): void {
  const names: string[] = [];
  const indexOf = (name: string): number =>
    names.includes(name) ? names.indexOf(name) : names.push(name) - 1;
  const code = chunk.code.replace(LAZY_IMPORT, (_import, _quote, file: string) => {
    const indexes = [file, ...missingImports(chunk, file, bundle)].map(indexOf);
    return `quorumCallImport(__lazyFiles,${indexes.join()})`;
  });
  if (names.length > 0)
    chunk.code = `const __lazyFiles=${JSON.stringify(names.map((name) => `./${name}`))};${code}`;
}

/** The scripts that `file` needs, apart from those that a page has once `importer` runs. */
function missingImports(
  importer: Rolldown.OutputChunk,
  file: string,
  bundle: Rolldown.OutputBundle,
): string[] {
  const target = bundle[path.posix.join(path.posix.dirname(importer.fileName), file)];
  if (target?.type !== 'chunk') return [];
  const present = new Set([target.fileName, ...filesOf(importer, bundle)]);
  return filesOf(target, bundle)
    .filter((name) => name.endsWith('.js') && !present.has(name))
    .map((name) => path.posix.basename(name));
}
