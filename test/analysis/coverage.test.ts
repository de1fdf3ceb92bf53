import { expect, test } from 'vitest';
import { judgeScript } from '#shared/analysis/analysed-run.ts';
import { scoreTables } from '#client/src/features/report/tables.ts';
import { CUT, GuidedRun, HEAL, request } from '../support/guided-run.ts';

const read = (node) => ({ kind: 'operate', node, operation: { kind: 'read', key: 'colour' } });
const writes = [request('n1', 'write', 'colour', 'red'), request('n4', 'write', 'colour', 'green')];

function judged(system, steps) {
  const run = new GuidedRun(system, 'key-value').wait(4000);
  for (const step of steps) run.give(step).wait(4000);
  return judgeScript(run.script, { availability: null, window: null }, () => undefined).judgement;
}

test('a split brain that nobody read is not tested, rather than clean', () => {
  const { gap, scorecard } = judged('last-write-wins', [CUT, ...writes, HEAL]);
  expect(gap).toBe('no-reads');
  expect(scoreTables(scorecard, gap)).toContain('<td>not tested</td><td>0</td></tr>');
  expect(judged('last-write-wins', [read('n1'), CUT, ...writes, HEAL, read('n1')]).gap).toBe(
    'no-reads-across-partition',
  );
});

test('a read on each side tests both kinds of system', () => {
  const steps = [CUT, ...writes, read('n1'), read('n4'), HEAL];
  expect(judged('last-write-wins', steps)).toMatchObject({ gap: null, stale: ['n1-2'], lost: [] });
  expect(judged('etcd', steps)).toMatchObject({ gap: null, stale: [], lost: [] });
});
