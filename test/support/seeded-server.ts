import { onTestFinished, vi } from 'vitest';
import { platform } from '#server/platform/node.ts';
import { createChance } from './runs.ts';

/** Until the test ends, the server draws the same numbers in every run. Only a class's first cluster takes a `seed`. */
export function seedServerDraws(seed = 1): void {
  const spy = vi.spyOn(platform, 'randomInt').mockImplementation(createChance(seed));
  onTestFinished(() => spy.mockRestore());
}
