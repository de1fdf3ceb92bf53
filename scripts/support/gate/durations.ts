import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** The seconds that each integration test file took, while three workers shared two cores. */
export type Durations = Readonly<Record<string, number>>;

const FILE = '.ci/durations.json';
/** For a file that has no stored duration yet: a little more than the average of its kind. */
const ASSUMED_SECONDS = { browser: 45, other: 15 };

export const readDurations = (root: string): Durations =>
  JSON.parse(readFileSync(path.join(root, FILE), 'utf8')) as Durations;

export function secondsOf(tests: readonly string[], durations: Durations): number {
  const assumed = (test: string): number =>
    /^test\/(browser|webkit)\//.test(test) ? ASSUMED_SECONDS.browser : ASSUMED_SECONDS.other;
  return tests.reduce((sum, test) => sum + (durations[test] ?? assumed(test)), 0);
}

/** `measured` has lines of `SECONDS FILE`. A file that it lacks keeps its duration, unless it has been deleted. */
export function storeDurations(root: string, measured: string): void {
  const durations = new Map(Object.entries(readDurations(root)));
  for (const [, seconds, file = ''] of measured.matchAll(/^([\d.]+) (.+)$/gm))
    durations.set(file, Math.ceil(Number(seconds)));
  const files = [...durations.keys()].filter((file) => existsSync(path.join(root, file))).sort();
  const stored = Object.fromEntries(files.map((file) => [file, durations.get(file)]));
  writeFileSync(path.join(root, FILE), `${JSON.stringify(stored, null, 2)}\n`);
}
