import { describe, expect, test } from 'vitest';
import { LiveRun } from '#client/src/features/analysis/live-run.ts';
import { judge, type AnalysedRun } from '#shared/analysis/judge.ts';
import { runScript } from '#shared/simulate/run.ts';
import { parseScript } from '#shared/simulate/script.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { sweepEvery } from '../support/sweep.ts';

const NONE = { availability: null, window: null };
const EVERY = 1000;

function runOf(system: string, seed: number, workload: string, every = 150): AnalysedRun {
  const script = {
    system,
    seed,
    nodes: 5,
    groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5'] },
    workload,
    load: { from: 2000, every },
    steps: [
      { at: 10_000, do: 'cut', between: ['A', 'B'] },
      { at: 25_000, do: 'heal' },
    ],
    until: 40_000,
  };
  const { header, world } = runScript(parseScript(JSON.stringify(script)));
  return { header, operations: world.operations, intervals: [], groups: [], held: null, fates: new Map() };
}

/** An operation's state at a given time; null if it had not been invoked yet. */
function asOf(operation: OperationRecord, time: number): OperationRecord | null {
  if (operation.invoked > time) return null;
  const isOpen = operation.returned === null || operation.returned > time;
  return isOpen ? { ...operation, returned: null, class: 'info', error: null, result: null } : operation;
}

/** Feeds a run to the live analysis second by second, as the console does, and returns each verdict. */
function follow({ operations, ...rest }: AnalysedRun): {
  readonly live: LiveRun;
  readonly said: readonly string[];
} {
  const live = new LiveRun();
  const known = new Map<number, string>();
  const said: string[] = [];
  for (let time = 0; time <= 40_000; time += EVERY) {
    const news = operations.flatMap((operation, at) => {
      const now = asOf(operation, time);
      const text = String(now?.returned);
      if (now === null || known.get(at) === text) return [];
      known.set(at, text);
      return [{ at, operation: now }];
    });
    live.take({ ...rest, isResync: time === 0, operations: news, intervals: { from: 0, of: [] } });
    if (live.run !== null) said.push(live.judgeSoFar(live.run, NONE).verdicts[0]?.verdict ?? '');
  }
  return { live, said };
}

describe.each(
  sweepEvery(2, ['etcd', 'zookeeper', 'hbase', 'cassandra', 'dynamo', 'last-write-wins', 'couchdb', 'riak']),
)('a class with %s, checked live', (system) => {
  test('the live verdict agrees with the full check', () => {
    const run = runOf(system, 3, 'key-value');
    const { live, said } = follow(run);
    const whole = judge(run, NONE).verdicts[0];
    expect([whole?.verdict, 'unknown']).toContain(said.at(-1));
    // A violation is permanent.
    const broken = said.indexOf('violated');
    if (broken >= 0) expect(new Set(said.slice(broken))).toEqual(new Set(['violated']));
    if (live.run === null) throw new Error('nothing was told');
    const full = live.judgeInFull(live.run, NONE);
    expect(full.verdicts.map(({ verdict }) => verdict)).toEqual(
      judge(run, NONE).verdicts.map(({ verdict }) => verdict),
    );
  });
});

test('repeated values are decided live if the store reports versions', () => {
  for (const system of ['etcd', 'zookeeper', 'hbase', 'cassandra']) {
    expect(follow(runOf(system, 3, 'key-value')).said.at(-1), system).not.toBe('unknown');
  }
});

test('other data types get the full check while the history is short, and are undecided after that', () => {
  const short = runOf('etcd', 3, 'feed');
  expect([follow(short).said.at(-1), judge(short, NONE).verdicts[0]?.verdict]).toEqual(['ok', 'ok']);
  expect(follow(runOf('etcd', 3, 'feed', 100)).said.at(-1)).toBe('unknown');
});

test('in a long class, anomalies are recomputed after enough new operations, and once they stop', () => {
  const run = runOf('last-write-wins', 3, 'key-value', 33);
  expect(run.operations.length).toBeGreaterThan(1100);
  const { live } = follow(run);
  if (live.run === null) throw new Error('nothing was told');
  const whole = judge(run, NONE);
  expect(whole.anomalies.length).toBeGreaterThan(0);
  live.take({ ...run, isResync: false, operations: [], intervals: { from: 0, of: [] } });
  const { anomalies, stale, scorecard } = live.judgeSoFar(live.run, NONE);
  expect({ anomalies, stale, scorecard }).toEqual({
    anomalies: whole.anomalies,
    stale: whole.stale,
    scorecard: whole.scorecard,
  });
});
