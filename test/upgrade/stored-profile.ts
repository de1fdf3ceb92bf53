import type { BrowserContextOptions } from 'playwright-core';
import { SMALL_LAPTOP } from './homework-page.ts';

/** The options of a browser profile that holds a fixture's `storage` for this origin. */
export function profileWith(origin: string, storage: object = {}): BrowserContextOptions {
  const origins = [{ origin, localStorage: [], ...storage }];
  return { ...SMALL_LAPTOP, storageState: { cookies: [], origins } };
}
