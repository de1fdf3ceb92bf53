import { describe, expect, test } from 'vitest';
import type { QuorumKnobs } from '#shared/systems/dynamo/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';
import { dynamo } from '#shared/systems/dynamo/dynamo.ts';
import { fuzz } from '../../support/fuzz.ts';
import { fuzzSweep } from '../../support/fuzz-sweep.ts';
import { sweepEvery, sweepSize } from '../../support/sweep.ts';
import { dynamoMembersFuzz, quorumFuzz } from './quorum-fuzz.ts';
import { doubleCount } from './wrong/quorum-double-count.ts';
import { dropsSibling } from './wrong/quorum-drops-sibling.ts';
import { earlyAck } from './wrong/quorum-early-ack.ts';
import { forgetsHandoff } from './wrong/quorum-forgets-handoff.ts';
import { reusesCounters } from './wrong/quorum-reuses-counters.ts';

/** `SEED=42 npx vitest run test/fuzz/dynamo.fuzz.ts` replays one; 10,000 of them: `npm run fuzz`. */
describe('Dynamo under faults', () => {
  const runs: readonly [name: string, knobs: Partial<QuorumKnobs>, seeds: number][] = [
    ['the defaults', {}, 240],
    ['no stand-ins', { sloppy: false }, 60],
    ['last write wins', { resolver: 'last-write-wins' }, 50],
    ['W = 3, R = 1', { w: 3, r: 1 }, 50],
  ];

  test.each(runs)('is safe and converges: %s', { timeout: 300_000 }, (_, knobs, seeds) => {
    const expected = ['mark conflict', 'mark merge', 'mark repair', 'operation fail', 'operation info'];
    if (knobs.sloppy !== false) expected.push('mark hint', 'mark handoff');
    fuzzSweep(quorumFuzz(knobs), { seeds, events: expected, moreThan: 20 });
  });
});

describe('Dynamo with nodes that join and leave under faults', () => {
  const runs: readonly [name: string, knobs: Partial<QuorumKnobs>][] = [
    ['the defaults', {}],
    ['a single copy', { n: 1, r: 1, w: 1 }],
  ];

  test.each(runs)('is safe and converges: %s', { timeout: 120_000 }, (_, knobs) => {
    fuzzSweep(dynamoMembersFuzz(knobs), {
      seeds: 12,
      events: ['join ok', 'leave ok', 'mark handoff'],
      moreThan: 5,
    });
  });
});

test('every client error is in the error table, with its class', { timeout: 120_000 }, () => {
  const withoutNumbers = (text: string) => text.replace(/\d+/g, '#');
  const entries = dynamo.errors.map(({ error, when, class: outcome }) => {
    // The admin tool's errors are covered by dynamo-members.test.ts.
    return { text: `${outcome} ${withoutNumbers(error)}`, isOfMembers: /^(join|leave)/.test(when) };
  });
  const table = new Set(entries.map(({ text }) => text));
  const met = new Set<string>();
  for (let seed = 1; seed <= sweepSize(12, 4); seed++) {
    for (const knobs of [{}, { sloppy: false }]) {
      for (const { class: outcome, error } of fuzz(quorumFuzz(knobs), seed).world.operations) {
        if (error !== null) met.add(`${outcome} ${withoutNumbers(error)}`);
      }
    }
  }
  expect([...met].filter((error) => !table.has(error))).toEqual([]);
  const expected = entries.filter(({ isOfMembers }) => !isOfMembers);
  expect(expected.filter(({ text }) => !met.has(text))).toEqual([]);
});

describe('the invariants catch faulty protocols', () => {
  const mistakes: readonly [name: string, wrong: Protocol, knobs: Partial<QuorumKnobs>, claim: string][] = [
    ['acknowledging before W nodes have it', earlyAck, {}, 'W copies'],
    ['counting a stand-in twice', doubleCount, { w: 3, r: 1 }, 'W copies'],
    ['dropping a concurrent sibling', dropsSibling, {}, 'acknowledged writes stay'],
    ['reusing counters after a crash', reusesCounters, {}, 'dots are not reused'],
  ];

  test.each(sweepEvery(2, mistakes))('%s', { timeout: 120_000 }, (_, wrong, knobs, claim) => {
    const finds = (seed: number) =>
      fuzz(quorumFuzz(knobs, wrong), seed).violation?.message.startsWith(`${claim}: `);
    expect(Array.from({ length: 25 }, (_, i) => i + 1).some(finds)).toBe(true);
  });

  test('not handing over keys that a node no longer owns', { timeout: 120_000 }, () => {
    const subject = dynamoMembersFuzz({ n: 1, r: 1, w: 1 }, forgetsHandoff);
    const finds = (seed: number) =>
      fuzz(subject, seed).violation?.message.startsWith('acknowledged writes stay: ');
    expect([1, 2, 3, 4].some(finds)).toBe(true);
  });
});
