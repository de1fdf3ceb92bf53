import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { monotonicMs } from '../measure.ts';

/** With PROFILE=FOLDER, the server and the measured pages write CPU profiles there. */
export const PROFILE_FOLDER = process.env['PROFILE'];

if (PROFILE_FOLDER !== undefined) mkdirSync(PROFILE_FOLDER, { recursive: true });

/** Notes when a phase begins, in the microseconds that the profiles use. */
export function markPhase(name: string): void {
  if (PROFILE_FOLDER === undefined) return;
  appendFileSync(path.join(PROFILE_FOLDER, 'phases.txt'), `${Math.round(1000 * monotonicMs())} ${name}\n`);
}

/** Returns a function that ends the page's profile and writes it. */
export async function profilePage(page: Page, number: number): Promise<() => Promise<void>> {
  if (PROFILE_FOLDER === undefined) return () => Promise.resolve();
  const session = await page.context().newCDPSession(page);
  await session.send('Profiler.enable');
  await session.send('Profiler.start');
  return async () => {
    const { profile } = await session.send('Profiler.stop');
    writeFileSync(path.join(PROFILE_FOLDER, `page-${number}.cpuprofile`), JSON.stringify(profile));
  };
}
