import { describe, expect, test } from 'vitest';
import type { CouchKnobs } from '#shared/systems/couchdb/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';
import { couchFuzz, noAnomalies } from './couchdb-fuzz.ts';
import { couchMembersFuzz } from './couchdb-members-fuzz.ts';
import { fuzz, fuzzSeeds } from '../../support/fuzz.ts';
import { sweepEvery, sweepSize } from '../../support/sweep.ts';
import { dropsLosers } from './wrong/couchdb-drops-losers.ts';
import { forgetsWhatItHeld } from './wrong/couchdb-forgets-what-it-held.ts';
import { refusesBranches } from './wrong/couchdb-refuses-branches.ts';

/** `npm run fuzz -- test/systems/couchdb` runs these sweeps at full size. */
describe('CouchDB under faults', () => {
  const modes: readonly [mode: CouchKnobs['mode'], marks: readonly string[]][] = [
    ['peers', ['conflict', 'suspect']],
    ['cluster', ['conflict', 'repair', 'suspect', 'trust']],
  ];

  test.each(modes)('%s: nothing is lost, all converge, and edits hide each other', (mode, marks) => {
    const anomalies = noAnomalies();
    const seen = fuzzSeeds(couchFuzz({ mode }, anomalies), 1, sweepSize(5));
    for (const name of marks) expect(seen.get(`mark ${name}`) ?? 0, name).toBeGreaterThan(5);
    expect(anomalies.hidden).toBeGreaterThan(0);
    expect(anomalies.resurrected).toBeGreaterThan(0);
    if (mode === 'cluster') expect(anomalies.accepted).toBeGreaterThan(0);
  });
});

test('a delayed hello does not make two nodes reconnect forever (seed 3826)', () => {
  const { violation } = fuzz(couchFuzz({ mode: 'cluster' }), 3826);
  expect(violation).toBeNull();
});

describe('CouchDB under faults and membership changes', () => {
  test.each(['peers', 'cluster'] as const)('%s: nothing is lost, and all converge', (mode) => {
    const seen = fuzzSeeds(couchMembersFuzz({ mode }), 1, sweepSize(4));
    for (const name of ['join ok', 'leave ok']) expect(seen.get(name) ?? 0, name).toBeGreaterThan(0);
    if (mode === 'cluster') expect(seen.get('mark handoff') ?? 0).toBeGreaterThan(0);
  });

  test('the invariants catch a shard that is deleted before its new copies have it', () => {
    const finds = (seed: number) => {
      const { violation } = fuzz(
        couchMembersFuzz({ mode: 'cluster' }, noAnomalies(), forgetsWhatItHeld),
        seed,
      );
      return violation?.message.startsWith('acknowledged writes stay') === true;
    };
    expect([29, 33, 36].some(finds)).toBe(true);
  });
});

describe('the invariants catch deliberately broken protocols', () => {
  const mistakes: readonly [name: string, wrong: Protocol, claim: string][] = [
    ['keeping only the winner', dropsLosers, 'trees only grow'],
    ['rejecting replicated conflicts', refusesBranches, 'copies agree'],
  ];

  test.each(sweepEvery(2, mistakes))('%s', (_, wrong, claim) => {
    const finds = (seed: number) =>
      fuzz(couchFuzz({}, noAnomalies(), wrong), seed).violation?.message.startsWith(claim) === true;
    expect(Array.from({ length: 20 }, (_, i) => i + 1).some(finds)).toBe(true);
  });
});
