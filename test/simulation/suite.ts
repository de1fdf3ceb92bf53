import { describe, expect, test } from 'vitest';
import { CLIENT_EVENTS, SERVER_EVENTS } from '../../shared/wire/events.ts';
import { GONE } from '../../shared/wire/event.ts';
import { CONNECTION_REFUSALS, RefusalCode } from '../../shared/wire/refusals.ts';
import { simulate, type Outcome } from './simulate.ts';

/**
 * Points that a suite must have come by: one that never saw them has tested less than it says. A new promise or a new
 * kind of fault brings its point with it, and a new event of the contract is one by itself.
 */
const MUST_SEE = [
  // One server alone says nothing of owners, and its console has nothing to kill.
  ...Object.keys(CLIENT_EVENTS).flatMap((event) => (event === 'kill' ? [] : [`said ${event}`])),
  ...Object.keys(SERVER_EVENTS).flatMap((event) => (event === 'owner' ? [] : [`heard ${event}`])),
  ...CONNECTION_REFUSALS.map((reason) => `refused at the door: ${reason}`),
  // A browser that was blocked is not let in, so that no answer says so.
  ...RefusalCode.options.filter((code) => code !== 'blocked').map((code) => `refused: ${code}`),
  ...GONE.schema.entries.reason.options.map((reason) => `sent away: ${reason}`),
  'a bookmark read',
  'a class replayed from its start',
  'a checkpoint that came late',
  'a class that was closed for a moment',
  'a class too many',
  'a duplicate dropped',
  'a failed sync',
  'a folder that was away for a moment',
  'a full disk',
  'a lesson finished',
  'a lesson that started over',
  'a line that froze',
  'a node compared',
  'a seat resumed by snapshot',
  'a seat resumed by tail',
  'a second tab',
  'a start with a wrong date',
  'a torn tail',
  'a whole class compared',
  'a write that was cut short',
  'a write without its beginning',
  'another seat after an absence',
  'an old recording deleted',
  'an old recording set aside',
  'an operation lost with the power, as documented',
  'done when asked again',
  'everybody left for a while',
  'killed before a class was back',
  'killed while the disk stalled',
  'power lost with unsynced writes',
  'reopened with people at the door',
  'reopened without a bookmark',
  'stopped while the disk was slow',
];

/** One run in so many is done twice, and must be the same. */
const TWICE = 25;
const HOUR_MS = 3_600_000;

export type Stretch = { readonly first: number; readonly count: number };
/** At least so much must have happened in all stretches together. */
type Demand = { readonly ends: number; readonly hours: number };

const RUNS = 240;
const RUNS_TOGETHER = 12;

/**
 * The seeds of every `npm test`. They are always the same: a test that fails by chance blames whoever changed something
 * else. New ones are the business of `npm run fuzz`; any change of the server makes other runs of these as well.
 */
export const CI_SEEDS = {
  // The classes of the first half are shorter, so it needs one more stretch to meet the demand.
  firstHalf: [...inStretches(1, RUNS / 2, RUNS_TOGETHER), { first: RUNS + 1, count: RUNS_TOGETHER }],
  secondHalf: inStretches(1 + RUNS / 2, RUNS / 2, RUNS_TOGETHER),
};

/** What either half must have been through. */
export const DEMAND: Demand = { ends: 2000, hours: 20 };

function inStretches(first: number, count: number, most: number): Stretch[] {
  return Array.from({ length: Math.ceil(count / most) }, (_, index) => {
    return { first: first + index * most, count: Math.min(most, count - index * most) };
  });
}

/** Simulates the server with every seed of some stretches. With a `demand` it must also have seen everything. */
export function testServer(stretches: readonly Stretch[], demand: Demand | null): void {
  describe('the server keeps its promises whatever happens to it', () => {
    const seen = new Map<string, number>();
    const total = { ends: 0, classMs: 0 };

    test.each(stretches)('$count seeds from $first', async ({ first, count }) => {
      const faults: string[] = [];
      for (let seed = first; seed < first + count; seed++) {
        const outcome = await simulate(seed);
        if (outcome.broken !== null) faults.push(describeOutcome(outcome));
        if (seed % TWICE === 0 && (await simulate(seed)).digest !== outcome.digest) {
          faults.push(`seed ${seed} is not the same twice`);
        }
        total.ends += outcome.ends;
        total.classMs += outcome.classMs;
        for (const [point, times] of outcome.seen) seen.set(point, (seen.get(point) ?? 0) + times);
      }
      expect(faults).toEqual([]);
    });

    if (demand === null) return;
    test('all that can happen has happened', () => {
      expect(MUST_SEE.filter((point) => !seen.has(point))).toEqual([]);
      expect(total.ends).toBeGreaterThanOrEqual(demand.ends);
      expect(total.classMs / HOUR_MS).toBeGreaterThanOrEqual(demand.hours);
    });
  });
}

/** The broken promise, what happened before it, and how to see it again. */
function describeOutcome({ seed, broken, notes }: Outcome): string {
  const again = `SEED=${seed} npm run fuzz -- test/fuzz/server.fuzz.ts`;
  return [`seed ${seed}: ${broken}`, `again: ${again}`, ...notes.map((note) => `  ${note}`)].join('\n');
}
