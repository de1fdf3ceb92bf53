import { describe, expect, test } from 'vitest';
import type { Protocol } from '#shared/sim/protocol.ts';
import { cassandra } from '#shared/systems/cassandra/cassandra.ts';
import { cassandraFuzz } from './cassandra-fuzz.ts';
import type { Anomalies } from './cassandra-invariants.ts';
import { cassandraMembersFuzz, cassandraRemovalsFuzz } from './cassandra-members-fuzz.ts';
import { fuzz, type FuzzSubject } from '../../support/fuzz.ts';
import { fuzzSweep } from '../../support/fuzz-sweep.ts';
import { sweepEvery, sweepSize } from '../../support/sweep.ts';
import { acknowledgesAlone } from './wrong/cassandra-acknowledges-alone.ts';
import { checksThenWrites } from './wrong/cassandra-checks-then-writes.ts';
import { forgetsPending } from './wrong/cassandra-forgets-pending.ts';
import { keepsWhatComesLast } from './wrong/cassandra-keeps-what-comes-last.ts';

/** `npm run fuzz -- test/systems/cassandra` runs these sweeps at full size. */
describe('Cassandra under faults', () => {
  const anomalies: Anomalies = new Map();
  const rare = ['a later write lost to an earlier one', 'a stale read', 'half a transaction completed'];
  const runs: readonly [name: string, knobs: object, seeds: number][] = [
    ['the defaults', {}, 30],
    ['no speculative retry', { speculativeRetry: 0, phiConvictThreshold: 5 }, 12],
    ['a short gc_grace and hint window', { gcGrace: 5, maxHintWindow: 1000 }, 20],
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
    ['replication factor 1', cassandraMembersFuzz({ replicationFactor: 1 })],
    ['with removenode', cassandraRemovalsFuzz()],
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
    ['re-replication does not wait forever for a source that has left', 30024],
    ['the last node does not wait forever for a peer to hear of its departure', 30119],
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
    ['keeping the last cell to arrive instead of the newest', keepsWhatComesLast, 'cells only get newer'],
  ];

  test.each(sweepEvery(2, mistakes))('%s', { timeout: 120_000 }, (_, wrong, claim) => {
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
