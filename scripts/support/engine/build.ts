import path from 'node:path';
import { build } from 'vite';

/**
 * The engine in this source as one plain script. It runs in a page, a worker, Node.js and inside a report alike, and is
 * the same text for the same source.
 */
export async function buildEngine(): Promise<string> {
  const built = await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    build: {
      write: false,
      minify: true,
      // The browsers that the pages are built for.
      target: ['chrome107', 'firefox104', 'safari16'],
      lib: { entry: path.join(import.meta.dirname, 'entry.ts'), formats: ['iife'], name: 'quorumCallEngine' },
    },
  });
  const [output] = Array.isArray(built) ? built : [];
  const [chunk, ...others] = output?.output ?? [];
  if (chunk?.type !== 'chunk' || others.length > 0) throw new Error('an engine must build to a single file');
  return chunk.code;
}
