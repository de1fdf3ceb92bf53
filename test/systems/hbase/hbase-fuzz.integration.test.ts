import { describe, expect, test } from 'vitest';
import type { Protocol } from '#shared/sim/protocol.ts';
import { hbase } from '#shared/systems/hbase/hbase.ts';
import { fuzz } from '../../support/fuzz.ts';
import { fuzzSweep } from '../../support/fuzz-sweep.ts';
import { sweepEvery } from '../../support/sweep.ts';
import { hbaseFuzz, hbaseMembersFuzz } from './hbase-fuzz.ts';
import { acknowledgesAlone } from './wrong/hbase-acknowledges-alone.ts';
import { closesInNameOnly } from './wrong/hbase-closes-in-name-only.ts';
import { forgetsTheSeal } from './wrong/hbase-forgets-the-seal.ts';
import { opensWithoutReplay } from './wrong/hbase-opens-without-replay.ts';
import { stopsAtOnce } from './wrong/hbase-stops-at-once.ts';

const LISTED = hbase.errors.map(({ error }) => error);

describe('under faults HBase is safe and recovers', { timeout: 240_000 }, () => {
  test('with a fixed set of servers', () => {
    const events = [
      'mark leader',
      'mark failover',
      'mark suspect',
      'mark halt',
      'mark expire',
      'operation ok',
      'lost cut',
      'lost down',
    ];
    fuzzSweep(hbaseFuzz, { seeds: 20, events, moreThan: 5 });
  });
});

describe('while region servers are started and stopped', { timeout: 240_000 }, () => {
  test('nothing is lost, and every region is served in the end', () => {
    fuzzSweep(hbaseMembersFuzz(), {
      seeds: 15,
      events: ['join ok', 'join fail', 'leave ok', 'leave fail', 'mark members', 'mark failover'],
      moreThan: 5,
      onRun({ world }) {
        for (const { error } of world.operations) {
          if (error !== null) expect(LISTED).toContain(error.replace(/n\d/, 'n1'));
        }
      },
    });
  });

  const claims: readonly [name: string, wrong: Protocol, claim: string][] = [
    ['a region that is still served after its close', closesInNameOnly, 'a region has one writer'],
    ['a region server that stops with its regions', stopsAtOnce, 'every region is served'],
  ];

  test.each(sweepEvery(2, claims))('the invariants catch %s', (_, wrong, claim) => {
    const isFound = (seed: number): boolean =>
      fuzz(hbaseMembersFuzz(wrong), seed).violation?.message.startsWith(`${claim}: `) === true;
    expect(Array.from({ length: 40 }, (_, i) => i + 1).some(isFound)).toBe(true);
  });
});

describe('the invariants catch deliberately broken protocols', { timeout: 120_000 }, () => {
  /** These servers keep running without ZooKeeper, so only fencing protects their successors. */
  const zombies = { selfAbortAfter: 60_000 };
  const mistakes: readonly [name: string, wrong: Protocol, knobs: object][] = [
    ['a log that is read before it is sealed', hbaseFuzz.protocol, { ...zombies, fenceBeforeReplay: false }],
    ['data nodes that accept writes to a sealed log', forgetsTheSeal, zombies],
    ['a region server that waits for only one data node', acknowledgesAlone, {}],
    ['a master that reassigns regions without replaying the log', opensWithoutReplay, {}],
  ];

  test.each(sweepEvery(2, mistakes))('%s', (_, protocol, knobs) => {
    const subject = { ...hbaseFuzz, protocol, knobs: { ...hbaseFuzz.knobs, ...knobs } };
    const claims = [
      'a region has one writer',
      'each change has its own number',
      'no acknowledged write is lost',
      'increments count once',
    ];
    const isFound = (seed: number): boolean => {
      const { violation } = fuzz(subject, seed);
      return claims.some((claim) => violation?.message.startsWith(`${claim}: `) === true);
    };
    expect(Array.from({ length: 40 }, (_, i) => i + 1).some(isFound)).toBe(true);
  });
});
