import path from 'node:path';
import type { Plugin } from 'vite';

const LAZY_IMPORT = /\bimport\((["'`])\.\/([\w.-]+\.js)\1\)/g;

/**
 * Sends every lazy import of the pages through `client/src/net/import-chunk.ts`, which recovers from lost requests.
 * It runs last, because Vite finds each chunk's stylesheets by looking for these imports.
 */
export function chunkImports(): Plugin {
  return {
    name: 'chunk-imports',
    generateBundle: {
      order: 'post',
      handler(_options, bundle) {
        const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
        const shared = new Set(chunks.flatMap(({ imports }) => imports.map((file) => path.basename(file))));
        for (const chunk of chunks) {
          chunk.code = chunk.code.replace(
            LAZY_IMPORT,
            (_import, _quote, file: string) => `quorumCallImport("./${file}",${shared.has(file)})`,
          );
        }
      },
    },
  };
}
