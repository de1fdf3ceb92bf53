import { expect, test } from 'vitest';
import { judgeScript } from '#shared/analysis/analysed-run.ts';
import { compare, playOther } from '#client/src/features/analysis/other-runs.ts';
import { damageCauseText } from '#client/src/features/analysis/analysis-text.ts';
import { NO_CHANGE } from '#shared/recording/what-if.ts';
import { compileScript } from '#shared/simulate/compile.ts';

const NOTHING = { availability: null, window: null };
const ignore = () => undefined;
const until = 6000;
const script = {
  ...compileScript({
    system: 'box-office',
    workload: 'seats',
    knobs: { byHand: true },
    seed: 1,
    nodes: 3,
    until,
    steps: [
      { at: 0, do: 'isolate', node: 'n1' },
      { at: 2000, do: 'reserve', node: 'n1', key: '2A', value: 'Ada' },
      { at: 2200, do: 'reserve', node: 'n2', key: '2A', value: 'Ben' },
      { at: 0, do: 'decide', node: 'n1', option: 'sell' },
      { at: 4000, do: 'heal' },
      { at: 0, do: 'decide', node: 'n3', decision: 'merge', option: 'mine' },
    ],
  }),
  until,
};
const kindsIn = ({ judgement }) => judgement.anomalies.map(({ kind }) => kind);

test('the judge finds what nobody read, and names the moves', () => {
  const judged = judgeScript(script, NOTHING, ignore);
  expect(kindsIn(judged)).toEqual(expect.arrayContaining(['double booking', 'copies differ']));
  expect(judged.findings.map(damageCauseText)).toEqual([
    'n1 sold 2A after hearing from 1 of 3 nodes.',
    expect.stringMatching(/^n3 gave 2A to Ben/),
  ]);
});

test('what if a choice is left out: the rule decides, and choices that no longer arise are skipped', () => {
  const sale = script.entries.find(({ command }) => command.option === 'sell');
  const other = playOther(script, { ...NO_CHANGE, without: [sale.seq] }, NOTHING, ignore);
  expect(kindsIn(other)).toEqual([]);
  expect(other.skipped).toMatchObject([{ reason: expect.stringContaining('is not open at n3') }]);
});

test('recorded choices survive a moved fault and a comparison of systems', () => {
  const heal = script.entries.find(({ command }) => command.kind === 'heal');
  const later = playOther(script, { ...NO_CHANGE, moved: [{ seq: heal.seq, at: 5000 }] }, NOTHING, ignore);
  expect(kindsIn(later)).toContain('double booking');
  const rows = [];
  const systems = ['box-office', 'quorum'].map((id) => ({ id, title: id }));
  compare(script, systems, NOTHING, (row) => rows.push(row));
  expect(rows).toMatchObject([0, 2].map((skipped) => ({ error: null, skipped })));
});
