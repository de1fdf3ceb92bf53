import type { Plugin } from 'vite';

const SUFFIX = '?copy';
export const SYSTEM_COPY = /\?copy$/;

/** The modules that may import a copy: the loaders of the systems, and other copies. */
const IMPORTER = /\/shared\/systems\/index\.ts\?loaders$|\?copy$/;
/** A module that belongs to particular systems. They keep no state outside a node's, so a second instance is harmless. */
const OF_A_SYSTEM = /\/shared\/systems\/(?!common\/)[^/]+\/[^?]+\.ts$/;

/**
 * Gives the pages' loaders a copy of each system. The originals share one large file with the simulator, which saves
 * the wall and the console many requests, but homework runs a single node and must not download that file for it.
 */
export function systemCopies(): Plugin {
  return {
    name: 'system-copies',
    apply: 'build',
    enforce: 'pre',
    resolveId: {
      filter: { id: /\.ts$/ },
      async handler(source, importer) {
        if (importer === undefined || !IMPORTER.test(importer)) return null;
        const resolved = await this.resolve(source, importer);
        return resolved !== null && OF_A_SYSTEM.test(resolved.id) ? resolved.id + SUFFIX : resolved;
      },
    },
  };
}
