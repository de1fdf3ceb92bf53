import { expect, test } from 'vitest';
import { judgeScript } from '#shared/analysis/analysed-run.ts';
import { NOTHING_PROMISED } from '#shared/analysis/targets.ts';
import { capEvidenceOf, tradeOffOf } from '#shared/analysis/trade-off.ts';
import { randomBelow, randomAt } from '#shared/base/random.ts';
import { CUT, GuidedRun, HEAL, request } from '../support/guided-run.ts';

const write = (node, value) => request(node, 'write', 'colour', value);
const read = (node) => ({ kind: 'operate', node, operation: { kind: 'read', key: 'colour' } });
const WRITES = [write('n1', 'red'), write('n3', 'green')];
const READS = [read('n1'), read('n3')];

function play(system: string, steps, workload = 'key-value') {
  const run = new GuidedRun(system, workload).wait(3000);
  for (const step of steps) run.give(step).wait(step === CUT ? 5000 : 1500);
  return tradeOffOf(judgeScript(run.wait(12_000).script, NOTHING_PROMISED, () => undefined));
}

test('the same requests cost etcd its availability, and last write wins its consistency', () => {
  const runs = ['etcd', 'last-write-wins'].map((system) => play(system, [CUT, ...WRITES, ...READS, HEAL]));
  expect(runs).toMatchObject([
    { consistency: 'kept', availability: 'given-up', requests: 4, unserved: 2, lost: 0 },
    { consistency: 'given-up', availability: 'kept', requests: 4, unserved: 0, stale: 1 },
  ]);
  expect([runs, [runs[0]], [runs[1]]].map(capEvidenceOf)).toEqual(['either', 'consistency', 'availability']);
  expect(capEvidenceOf([...runs, { ...runs[0], availability: 'kept' }])).toBeNull();
});

test.each([
  ['nobody read', WRITES],
  ['only the last writer read', [...WRITES, read('n3')]],
])('a split brain in which %s supports no conclusion', (_name, steps) => {
  const run = play('last-write-wins', [CUT, ...steps, HEAL]);
  expect(run).toMatchObject({ consistency: 'untested', availability: 'kept' });
  expect(capEvidenceOf([run])).toBeNull();
});

test.each([
  ['there was no partition', [...WRITES, ...READS]],
  ['nobody tried during the partition', [CUT, HEAL, ...WRITES, ...READS]],
  ['only the majority tried', [CUT, WRITES[1], READS[1], HEAL]],
])('a run shows no trade-off if %s', (_name, steps) => {
  expect(play('etcd', steps)).toBeNull();
});

test('“taken” is an answer, and a crashed node does not count', () => {
  const reserve = (node) => request(node, 'reserve', '1A', node);
  const steps = [
    CUT,
    ...['n1', 'n2', 'n3'].map(reserve),
    { kind: 'crash', node: 'n5', disk: 'kept' },
    reserve('n5'),
    HEAL,
  ];
  expect(play('last-write-wins', steps, 'seats')).toMatchObject({
    availability: 'kept',
    requests: 3,
    consistency: 'given-up',
  });
});

test.each([
  ['etcd', 'consistency'],
  ['last-write-wins', 'availability'],
  ['vector-clock', 'availability'],
])('with everybody tapping throughout, %s still shows %s', (system, shown) => {
  const run = new GuidedRun(system, 'key-value').wait(3000);
  const pick = (list) => list[randomBelow(randomAt(list.length, run.entries.length), list.length)];
  for (const faults of [[], [CUT], [HEAL]]) {
    run.give(...faults);
    for (let tap = 0; tap < 60; tap++) {
      const node = pick(run.simulation.world.nodes);
      run.wait(250).give(pick([read(node), write(node, 'red'), write(node, 'green')]));
    }
  }
  expect(capEvidenceOf([tradeOffOf(judgeScript(run.script, NOTHING_PROMISED, () => undefined))])).toBe(shown);
});

test('a request that waits for the heal counts as unavailable in the scorecard too, however soon that comes', () => {
  const run = new GuidedRun('etcd', 'key-value').give({ kind: 'timeout', node: 'n3' }).wait(3000);
  run
    .give(CUT, ...WRITES)
    .wait(1500)
    .give(HEAL)
    .wait(12_000);
  const judged = judgeScript(run.script, NOTHING_PROMISED, () => undefined);
  expect(judged.operations.map((operation) => operation.class)).toEqual(['ok', 'ok']);
  expect(tradeOffOf(judged)).toMatchObject({ requests: 2, unserved: 1 });
  expect(judged.judgement.scorecard.everybody).toMatchObject({ availability: 0.5, late: 1 });
});
