import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { raft } from '#shared/systems/etcd/replica.ts';
import type { Raft } from '#shared/systems/etcd/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';
import { etcdDatagramFuzz, etcdFuzz, etcdMembersFuzz, etcdTransferFuzz } from './etcd-fuzz.ts';
import { describeRun, fuzz, fuzzSeeds, type FuzzRun, type FuzzSubject } from '../../support/fuzz.ts';
import { fuzzSweep } from '../../support/fuzz-sweep.ts';
import { sweepSize } from '../../support/sweep.ts';
import { runFigure37 } from './raft-figure-3-7.ts';
import { runTrace } from '../../support/trace.ts';
import { acknowledgesAlone } from './wrong/raft-acknowledges-alone.ts';
import { countsOldTerms } from './wrong/raft-counts-old-terms.ts';
import { majorityOfOwnSide } from './wrong/raft-majority-of-own-side.ts';
import { forgetsItsVote, votesTwice } from './wrong/raft-votes-twice.ts';
import { subject as etcdTraces } from '../../traces/etcd/subject.ts';

describe('under faults etcd is safe after every event and recovers', { timeout: 120_000 }, () => {
  test('over streams', () => {
    const events = [
      'mark leader',
      'mark truncate',
      'mark commit',
      'operation ok',
      'operation fail',
      'operation info',
      'lost cut',
      'lost loss',
      'lost down',
      'command crash',
      'command restart',
      'command pause',
      'command isolate',
    ];
    fuzzSweep(etcdFuzz, { seeds: 300, events, moreThan: 10 });
  });

  test('over links that reorder', () => {
    fuzzSeeds(etcdDatagramFuzz, 301, sweepSize(100, 5));
  });
});

describe('under faults etcd is safe during membership changes', { timeout: 120_000 }, () => {
  test('at random', () => {
    const events = ['join ok', 'join info', 'leave ok', 'leave fail', 'mark members'];
    fuzzSweep(etcdMembersFuzz, { seeds: 150, events, moreThan: 10 });
  });

  test('seed 1049: a re-added member leads, even a node that knew only of its removal', () => {
    fuzzSeeds(etcdMembersFuzz, 1049, 1);
  });

  test('seed 5877: the leader of two members removes itself, and the other learns that it is alone', () => {
    fuzzSeeds(etcdMembersFuzz, 5877, 1);
  });
});

describe('under faults etcd is safe during leadership transfers', { timeout: 120_000 }, () => {
  test('some transfers succeed, and some are aborted', () => {
    fuzzSweep(etcdTransferFuzz, { seeds: 170, events: ['lead ok', 'lead info', 'lead fail'], moreThan: 10 });
  });
});

describe('the invariants catch deliberately broken protocols', { timeout: 60_000 }, () => {
  test('counting only reachable nodes commits entries without a majority', () => {
    expect(firstFailure({ ...etcdFuzz, protocol: majorityOfOwnSide })).toBe('commit needs a majority');
  });

  test('voting twice in a term elects two leaders', () => {
    expect(firstFailure({ ...etcdFuzz, protocol: votesTwice, sizes: [5] })).toBe('election safety');
  });

  test('not persisting the vote elects two leaders in a term', () => {
    expect(leadersOfTerm1(raft)).toEqual(['n1']);
    expect(leadersOfTerm1(forgetsItsVote)).toEqual(['n1', 'n3']);
  });

  test('acknowledging before a quorum commits entries without a majority', () => {
    expect(firstFailure({ ...etcdFuzz, protocol: acknowledgesAlone })).toBe('commit needs a majority');
  });

  test('committing old terms by counting leaves a later leader without a committed entry', () => {
    expect(figure37(raft)).toBeNull();
    expect(figure37(countsOldTerms)).toBe('leader completeness');
  });
});

/** The first invariant that a broken protocol violates. */
function firstFailure(subject: FuzzSubject): string {
  let last: FuzzRun | null = null;
  for (let seed = 1; seed <= 400; seed++) {
    last = fuzz(subject, seed);
    if (last.violation !== null)
      return 'invariant' in last.violation ? last.violation.invariant : last.violation.message;
  }
  return last === null ? 'no run' : describeRun(last);
}

/** The leaders of term 1 in a pinned trace with a restart between two votes, which fuzzing rarely produces. */
function leadersOfTerm1(protocol: Protocol<Raft>): string[] {
  const path = join(import.meta.dirname, '../../traces/etcd/a-vote-survives-a-restart.trace');
  const outcomes = runTrace(readFileSync(path, 'utf8'), { ...etcdTraces, protocol });
  return [...outcomes.matchAll(/(\w+) leads term 1, elected/g)].map(([, node]) => node ?? '');
}

function figure37(protocol: Protocol<Raft>): string | null {
  for (let seed = 1; seed <= 20; seed++) {
    const invariant = runFigure37(protocol, seed);
    if (invariant !== null) return invariant;
  }
  return null;
}
