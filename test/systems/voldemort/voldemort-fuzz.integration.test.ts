import { describe, expect, test } from 'vitest';
import type { Protocol } from '#shared/sim/protocol.ts';
import { voldemort } from '#shared/systems/voldemort/voldemort.ts';
import { fuzz, fuzzSeeds, type FuzzSubject } from '../../support/fuzz.ts';
import { sweepEvery, sweepSize } from '../../support/sweep.ts';
import { type Losses, voldemortFuzz } from './voldemort-fuzz.ts';
import { type Unread, voldemortMembersFuzz } from './voldemort-members-fuzz.ts';
import { confirmsUnseen } from './wrong/voldemort-confirms-unseen.ts';
import { fetchesNothing } from './wrong/voldemort-fetches-nothing.ts';
import { givesForGood } from './wrong/voldemort-gives-for-good.ts';
import { takesOldVersions } from './wrong/voldemort-takes-old-versions.ts';

/** `SEED=42 npx vitest run test/fuzz/voldemort.fuzz.ts` replays one; 10,000 of them: `npm run fuzz`. */
describe('Voldemort under faults', () => {
  const losses: Losses = new Map();
  const runs: readonly [name: string, knobs: object, seeds: number][] = [
    ['the defaults', {}, sweepSize(40)],
    ['R = W = 1', { requiredReads: 1, requiredWrites: 1, preferredReads: 3 }, sweepSize(40)],
    ['the union resolver', { resolver: 'union' }, sweepSize(20)],
  ];

  test.each(runs)('keeps its invariants: %s', { timeout: 300_000 }, (_, knobs, seeds) => {
    const seen = fuzzSeeds(voldemortFuzz(knobs, voldemort.protocol, losses), 1, seeds);
    for (const what of ['mark hint', 'mark handoff', 'mark repair', 'mark conflict', 'operation info']) {
      expect(seen.get(what) ?? 0, what).toBeGreaterThan(5);
    }
  });

  test('and shows its known anomalies', () => {
    expect([...losses.keys()].sort()).toEqual([
      'a deleted value came back',
      'an acknowledged item dropped by a clock',
    ]);
  });
});

describe('Voldemort with membership changes', () => {
  test('keeps fully replicated writes, and converges', { timeout: 300_000 }, () => {
    const unread: Unread = new Map();
    const seen = fuzzSeeds(voldemortMembersFuzz({}, voldemort.protocol, unread), 9, sweepSize(8, 5));
    for (const what of ['mark members', 'mark handoff', 'mark role', 'join ok', 'leave ok'])
      expect(seen.get(what) ?? 0, what).toBeGreaterThan(3);
    expect(unread.get('runs that were judged') ?? 0).toBeGreaterThan(3);
  });

  const mistakes: readonly [name: string, wrong: Protocol, first: number][] = [
    ['fetching nothing', fetchesNothing, 3],
    ['giving for good', givesForGood, 18],
  ];

  test.each(sweepEvery(2, mistakes))(
    'and the invariants catch a faulty protocol: %s',
    { timeout: 300_000 },
    (_, wrong, first) => {
      const claim = 'what all owners had, all have: ';
      const finds = (seed: number) =>
        fuzz(voldemortMembersFuzz({}, wrong), seed).violation?.message.startsWith(claim);
      expect([first, first + 1, first + 2].some(finds)).toBe(true);
    },
  );
});

test('every client error is in the error table, with its class', { timeout: 120_000 }, () => {
  const general = (text: string) =>
    text
      .replace(/\[.*\]/g, '[]')
      .replace(/\(.*?\)/g, '()')
      .replace(/Key \w+/, 'Key')
      .replace(/\d+/g, '#');
  const table = new Set(voldemort.errors.map(({ error, class: outcome }) => `${outcome} ${general(error)}`));
  const met = new Set<string>();
  const meet = (subject: FuzzSubject, seeds: number): void => {
    for (let seed = 1; seed <= seeds; seed++) {
      for (const { class: outcome, error } of fuzz(subject, seed).world.operations)
        if (error !== null) met.add(`${outcome} ${general(error)}`);
    }
  };
  meet(voldemortFuzz(), sweepSize(25));
  meet(voldemortFuzz({ requiredReads: 1, resolver: 'siblings' }), sweepSize(25));
  meet(voldemortMembersFuzz(), sweepSize(6));
  expect([...met].filter((error) => !table.has(error))).toEqual([]);
  expect(met.size).toBeGreaterThan(12);
});

describe('the invariants catch faulty protocols', () => {
  const mistakes: readonly [name: string, wrong: Protocol, claim: string][] = [
    ['taking old versions for new ones', takesOldVersions, 'required writes'],
    ['confirming what is not kept', confirmsUnseen, 'required writes'],
  ];

  test.each(sweepEvery(2, mistakes))('%s', { timeout: 120_000 }, (_, wrong, claim) => {
    const finds = (seed: number) =>
      fuzz(voldemortFuzz({}, wrong), seed).violation?.message.startsWith(`${claim}: `);
    expect(Array.from({ length: 10 }, (_, i) => i + 1).some(finds)).toBe(true);
  });
});
