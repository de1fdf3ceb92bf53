import { describe, expect, test } from 'vitest';
import { CLIENT_EVENTS, SERVER_EVENTS } from '#shared/wire/events.ts';
import { GONE } from '#shared/wire/event.ts';
import { CONNECTION_REFUSALS, RefusalCode } from '#shared/wire/refusals.ts';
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
  'a student back while nothing could be recorded',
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
/** At least so much must have happened in all stretches together. `spareSeeds` run only until it has. */
type Demand = {
  readonly ends: number;
  readonly hours: number;
  readonly spareSeeds?: readonly number[];
  /** How many of the points a sample may miss, apart from the events that clients send. The rarest take many seeds. */
  readonly mayMiss?: number;
};

/** Simulates the server with every seed of some stretches. With a `demand` it must also have seen enough. */
export function testServer(stretches: readonly Stretch[], demand: Demand | null): void {
  describe('the server keeps its promises whatever happens to it', () => {
    const seen = new Set<string>();
    const total = { ends: 0, hours: 0 };

    function missing(): string[] {
      const points = MUST_SEE.filter((point) => !seen.has(point));
      const isAllowed = points.length <= (demand.mayMiss ?? 0);
      return isAllowed ? points.filter((point) => point.startsWith('said ')) : points;
    }

    async function findFaults(seed: number): Promise<string[]> {
      const outcome = await simulate(seed);
      const faults = outcome.broken === null ? [] : [describeOutcome(outcome)];
      if (seed % TWICE === 0 && (await simulate(seed)).digest !== outcome.digest) {
        faults.push(`seed ${seed} is not the same twice`);
      }
      total.ends += outcome.ends;
      total.hours += outcome.classMs / HOUR_MS;
      for (const point of outcome.seen.keys()) seen.add(point);
      return faults;
    }

    test.each(stretches)('$count seeds from $first', async ({ first, count }) => {
      const faults: string[] = [];
      for (let seed = first; seed < first + count; seed++) faults.push(...(await findFaults(seed)));
      expect(faults).toEqual([]);
    });

    if (demand === null) return;
    test('enough of what can happen has happened', { timeout: 600_000 }, async () => {
      for (const seed of demand.spareSeeds ?? []) {
        if (missing().length === 0 && total.ends >= demand.ends && total.hours >= demand.hours) break;
        expect(await findFaults(seed)).toEqual([]);
      }
      expect(missing()).toEqual([]);
      expect(total.ends).toBeGreaterThanOrEqual(demand.ends);
      expect(total.hours).toBeGreaterThanOrEqual(demand.hours);
    });
  });
}

/** The broken promise, what happened before it, and how to see it again. */
function describeOutcome({ seed, broken, notes }: Outcome): string {
  const again = `SEED=${seed} npm run fuzz -- test/fuzz/server.fuzz.ts`;
  return [`seed ${seed}: ${broken}`, `again: ${again}`, ...notes.map((note) => `  ${note}`)].join('\n');
}
