import { onTestFinished, vi } from 'vitest';
import { platform } from '#server/platform/node.ts';
import { createChance } from './runs.ts';

/** Until the test ends, the server draws the same numbers in every run. Only a class's first cluster takes a `seed`. */
export function seedServerDraws(seed = 1): void {
  const spy = vi.spyOn(platform, 'randomInt').mockImplementation(createChance(seed));
  onTestFinished(() => spy.mockRestore());
}

/** The same for the server's IDs and tokens, and for the request IDs of pages in this process. */
export function seedRandomBytes(seed = 1): void {
  const draw = createChance(seed);
  const fill = (array) => {
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
    bytes.set(bytes.map(() => draw(256)));
    return array;
  };
  const spies = [
    vi.spyOn(platform, 'randomBytes').mockImplementation((count) => fill(new Uint8Array(count))),
    vi.spyOn(crypto, 'getRandomValues').mockImplementation(fill),
  ];
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
  });
}
