import { createHash, randomBytes, randomInt, timingSafeEqual } from 'node:crypto';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { programDigest } from './build-info.ts';
import { projectRoot } from './project-root.ts';
import { nodeHeap } from './node-heap.ts';
import type { Platform } from './platform.ts';

/** Released engines are kept with the pages, because browsers load the same files. */
const ENGINE_FOLDERS = ['client/public/engines', 'dist/client/engines'];

export const platform: Platform = {
  heap: nodeHeap(),
  programId: programDigest(),
  createSha256: () => createHash('sha256'),
  randomBytes: (count) => randomBytes(count),
  randomInt: (bound) => randomInt(bound),
  timingSafeEqual,
  async importEngine(number) {
    const files = ENGINE_FOLDERS.map((folder) => path.join(projectRoot(), folder, `${number}.js`));
    const file = files.find((candidate) => existsSync(candidate));
    if (file === undefined) throw new Error(`the file of engine ${number} is missing: ${files.join(', ')}`);
    await import(/* @vite-ignore */ pathToFileURL(file).href);
  },
  crash() {
    process.kill(process.pid, 'SIGKILL');
    // PID 1, as in a container without an init process, is immune to its own signal.
    process.exit(137);
  },
};
