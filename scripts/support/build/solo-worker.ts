import path from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const ROOT = normalizePath(path.join(import.meta.dirname, '../../..'));
const ENTRY = `${ROOT}/server/solo/worker.ts`;
const LAZY_SYSTEMS = `${ROOT}/server/solo/systems.ts`;

/** A worker finds a file's imports only once the file has arrived, so these would make each system wait a second time. */
const SHARED_BY_SYSTEMS =
  /shared.systems.(common.|textbook.(available|edit|meetings|relays|primary-replica.(driver|replica)))/;

/**
 * Gives the engine in the solo worker a list of systems that is filled on demand. It leaves the other workers alone,
 * because they may run any system.
 */
export function soloWorker(): Plugin {
  let isSolo = false;
  const imported = new Set([ENTRY]);
  // No chunk may import the worker's own script, because WebKit would run it a second time.
  const isInService = (id: string): boolean =>
    id !== ENTRY && (imported.has(id) || SHARED_BY_SYSTEMS.test(id));
  return {
    name: 'solo-worker',
    enforce: 'pre',
    options({ input }) {
      isSolo = typeof input === 'string' && normalizePath(input) === ENTRY;
    },
    resolveId: {
      filter: { id: /\/systems\/index\.ts$/ },
      handler: () => (isSolo ? LAZY_SYSTEMS : null),
    },
    buildEnd() {
      for (const id of imported)
        for (const other of this.getModuleInfo(id)?.importedIds ?? []) imported.add(other);
    },
    outputOptions: (options) =>
      isSolo ? { ...options, codeSplitting: { groups: [{ name: 'service', test: isInService }] } } : null,
  };
}
