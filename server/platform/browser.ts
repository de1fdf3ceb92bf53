import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import type { Platform } from './platform.ts';

const UINT32_RANGE = 2 ** 32;

/** Avoids `crypto.subtle`, which pages served over plain HTTP do not have. */
export const platform: Platform = {
  // The worker's store keeps no restart snapshots, so builds need not be told apart.
  programId: 'browser',
  heap: null,
  createSha256() {
    const hash = sha256.create();
    return { update: (text) => void hash.update(utf8ToBytes(text)), digest: () => hash.digest() };
  },
  randomBytes: (count) => crypto.getRandomValues(new Uint8Array(count)),
  randomInt(bound) {
    if (bound < 1 || bound > UINT32_RANGE) throw new RangeError(`cannot draw an integer below ${bound}`);
    // Draws from the incomplete last block would favour small results.
    const limit = UINT32_RANGE - (UINT32_RANGE % bound);
    for (;;) {
      const [draw = 0] = crypto.getRandomValues(new Uint32Array(1));
      if (draw < limit) return draw % bound;
    }
  },
  timingSafeEqual: (a, b) => a.reduce((differs, byte, index) => differs | (byte ^ (b[index] ?? 0)), 0) === 0,
  async importEngine(number) {
    // The worker's script is in `assets/`, beside `engines/`.
    const file = `../engines/${number}.js`;
    await import(/* @vite-ignore */ new URL(file, import.meta.url).href);
  },
  crash() {
    throw new Error('a Web Worker has no process to kill');
  },
};
