import { describe, expect, test } from 'vitest';
import type { Protocol } from '../../../shared/sim/protocol.ts';
import { cassandra } from '../../../shared/systems/cassandra/cassandra.ts';
import { cassandraFuzz } from './cassandra-fuzz.ts';
import type { Anomalies } from './cassandra-invariants.ts';
import { cassandraMembersFuzz, cassandraRemovalsFuzz } from './cassandra-members-fuzz.ts';
import { fuzz, type FuzzSubject } from '../../support/fuzz.ts';
import { fuzzSweep } from '../../support/fuzz-sweep.ts';
import { sweepSize } from '../../support/sweep.ts';
import { acknowledgesAlone } from './wrong/cassandra-acknowledges-alone.ts';
import { checksThenWrites } from './wrong/cassandra-checks-then-writes.ts';
import { forgetsPending } from './wrong/cassandra-forgets-pending.ts';
import { keepsWhatComesLast } from './wrong/cassandra-keeps-what-comes-last.ts';

/** `SEED=42 npx vitest run test/fuzz/cassandra.fuzz.ts` replays one; 10,000 of them: `npm run fuzz`. */
describe('Cassandra under faults', () => {
  const anomalies: Anomalies = new Map();
  const rare = ['a later write lost to an earlier one', 'a stale read', 'half a transaction completed'];
  const runs: readonly [name: string, knobs: object, seeds: number][] = [
    ['the defaults', {}, 30],
    ['reads that do not ask further', { speculativeRetry: 0, phiConvictThreshold: 5 }, 12],
    ['tombstones and hints that are soon forgotten', { gcGrace: 5, maxHintWindow: 1000 }, 20],
  ];

  test.each(runs)('keeps its guarantees: %s', { timeout: 300_000 }, (_, knobs, seeds) => {
    const marks = ['hint', 'handoff', 'repair', 'suspect', 'trust', 'conflict'].map((name) => `mark ${name}`);
    fuzzSweep(cassandraFuzz(knobs, cassandra.protocol, anomalies), {
      seeds,
      events: [...marks, 'operation fail', 'operation info'],
      moreThan: 5,
      isCovered: () => rare.every((anomaly) => anomalies.has(anomaly)),
    });
  });

  test('and exhibits its known anomalies', () => {
    expect([...anomalies.keys()].sort()).toEqual([
      'a deleted value came back',
      'a later write lost to an earlier one',
      'a stale read',
      'half a transaction completed',
    ]);
  });
});

describe('Cassandra under faults and ring changes', () => {
  const runs: readonly [name: string, subject: FuzzSubject][] = [
    ['the defaults', cassandraMembersFuzz()],
    ['a single copy', cassandraMembersFuzz({ replicationFactor: 1 })],
    ['dead ones are removed', cassandraRemovalsFuzz()],
  ];

  test.each(runs)('loses no data: %s', { timeout: 120_000 }, (_, subject) => {
    fuzzSweep(subject, {
      seeds: 7,
      events: ['leave ok', 'join ok', 'mark role', 'mark handoff'],
      moreThan: 0,
    });
  });
});

describe('regressions found by fuzzing', () => {
  const found: readonly [cause: string, seed: number][] = [
    ['who fetched rows of a removed node waited for ever for somebody who had left', 30024],
    ['the last node of all waited for ever until somebody had heard that it had left', 30119],
  ];

  test.each(found)('%s', (_, seed) => {
    expect(fuzz(cassandraRemovalsFuzz(), seed).violation).toBe(null);
  });
});

test('every error that a client gets is in the error table, with its class', { timeout: 120_000 }, () => {
  const normalize = (text: string) =>
    text
      .replace(/\[n[\d, n]+\]/, '[n#]')
      .replace(/n?\d+/g, '#')
      .replace(/at consistency \w+/, 'at consistency #');
  const table = new Set(
    cassandra.errors.map(({ error, class: outcome }) => `${outcome} ${normalize(error)}`),
  );
  const seen = new Set<string>();
  for (let seed = 1; seed <= sweepSize(20, 6); seed++) {
    const subject = seed <= 3 ? cassandraRemovalsFuzz() : cassandraFuzz();
    for (const { class: outcome, error } of fuzz(subject, seed).world.operations) {
      if (error !== null) seen.add(`${outcome} ${normalize(error)}`);
    }
  }
  expect([...seen].filter((error) => !table.has(error))).toEqual([]);
  expect(seen.size).toBeGreaterThan(7);
});

describe('the invariants catch deliberately broken protocols', () => {
  const mistakes: readonly [name: string, wrong: Protocol, claim: string][] = [
    ['acknowledging at the first copy', acknowledgesAlone, 'as many copies as the level says'],
    ['checking a condition before a plain write', checksThenWrites, 'a seat is given away once'],
    ['keeping what came last instead of what is newer', keepsWhatComesLast, 'cells only get newer'],
  ];

  test.each(mistakes)('%s', { timeout: 120_000 }, (_, wrong, claim) => {
    let found = '';
    for (let seed = 1; seed <= 60 && found === ''; seed++) {
      const message = fuzz(cassandraFuzz({}, wrong), seed).violation?.message ?? '';
      if (message.startsWith(`${claim}: `)) found = message;
    }
    expect(found).not.toBe('');
  });

  test('not writing to pending replicas', { timeout: 120_000 }, () => {
    const subject = cassandraMembersFuzz({ replicationFactor: 1 }, forgetsPending);
    let found = '';
    for (let seed = 24; seed <= 80 && found === ''; seed++) {
      const message = fuzz(subject, seed).violation?.message ?? '';
      if (message.startsWith('acknowledged writes stay: ')) found = message;
    }
    expect(found).not.toBe('');
  });
});
