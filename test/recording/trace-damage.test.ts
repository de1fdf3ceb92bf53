import { expect, test } from 'vitest';
import { describeDamage } from '#shared/analysis/damage.ts';
import { traceDamage } from '#shared/analysis/trace-damage.ts';
import { compileScript } from '#shared/simulate/compile.ts';

const END = 6000;
const decide = (at, node, option, decision = undefined) => ({ at, do: 'decide', node, option, decision });

function traced(system, workload, steps, knobs = {}, since = 0) {
  const script = {
    system,
    workload,
    seed: 1,
    nodes: 5,
    knobs: { byHand: true, ...knobs },
    steps,
    until: END,
  };
  return traceDamage(compileScript(script), END, since);
}

const causes = (findings) =>
  findings.map((finding) => [
    describeDamage(finding),
    finding.move && `${finding.move.node} ${finding.move.option}`,
  ]);

const contested = [
  { at: 0, do: 'isolate', node: 'n1' },
  { at: 100, do: 'reserve', node: 'n1', key: '2A', value: 'Ada' },
  { at: 1000, do: 'reserve', node: 'n5', key: '2A', value: 'Ben' },
];

test('a double booking is traced to the sale without a majority, although it came first', () => {
  const cautious = [
    { at: 2000, do: 'reserve', node: 'n4', key: '3A', value: 'Cleo' },
    decide(0, 'n4', 'refuse'),
  ];
  const findings = traced('box-office', 'seats', [...contested, decide(0, 'n1', 'sell'), ...cautious]);
  expect(causes(findings)).toEqual([['2A was sold twice.', 'n1 sell']]);
  expect(findings[0].move).toMatchObject({ opened: 600, facts: { yes: ['n1'] } });
});

test('damage that the rule does is the rule’s, and belongs to the round in which it was done', () => {
  const knobs = { prefers: 'availability' };
  const findings = traced('box-office', 'seats', contested, knobs);
  expect(findings).toMatchObject([
    { kind: 'double booking', move: null, moment: { node: 'n1', by: 'rule' } },
  ]);
  expect(traced('box-office', 'seats', contested, knobs, 3000)).toEqual([]);
});

test('copies that only wait for a heal are no damage; those that a merge left different are', () => {
  expect(traced('box-office', 'seats', contested)).toEqual([]);
  const merge = [{ at: 3000, do: 'heal' }, decide(0, 'n3', 'mine', 'merge')];
  expect(
    causes(traced('box-office', 'seats', [...contested, ...merge], { prefers: 'availability' })),
  ).toEqual([
    ['2A was sold twice.', null],
    ['The copies of 2A have diverged permanently.', 'n3 mine'],
  ]);
});

test('money is traced per transaction, even where the mistakes cancel out', () => {
  // alice is at n1, dave at n2, bob at n3 and carol at n5.
  const steps = [
    { at: 100, do: 'transfer', node: 'n4', key: 'alice', to: 'bob', value: 30 },
    decide(0, 'n1', 'no'),
    decide(0, 'n4', 'commit'),
    { at: 2000, do: 'transfer', node: 'n3', key: 'dave', to: 'carol', value: 30 },
    decide(2000, 'n5', 'no'),
    decide(2000, 'n3', 'commit'),
  ];
  expect(causes(traced('two-phase-commit', 'bank', steps))).toEqual([
    ['30 appeared from nowhere.', 'n4 commit'],
    ['30 vanished.', 'n3 commit'],
  ]);
});

test('a yes without the money overdraws the account', () => {
  const steps = [
    { at: 100, do: 'transfer', node: 'n4', key: 'alice', to: 'bob', value: 130 },
    decide(0, 'n1', 'yes'),
  ];
  expect(causes(traced('two-phase-commit', 'bank', steps))).toEqual([
    ['alice is overdrawn by 30.', 'n1 yes'],
  ]);
});

test('a candidate that leads without a majority makes two leaders', () => {
  const steps = [
    { at: 0, do: 'isolate', node: 'n1' },
    ...['n1', 'n5', 'n1'].map((node, i) => ({ at: 100 + 400 * i, do: 'timeout', node })),
    decide(0, 'n1', 'lead'),
  ];
  const knobs = { preVote: false, checkQuorum: false, electionMs: 20_000, heartbeatMs: 500 };
  expect(causes(traced('etcd', 'key-value', steps, knobs))).toEqual([['Term 1 had two leaders.', 'n1 lead']]);
  expect(() => traced('box-office', 'seats', [steps[1], decide(0, 'n1', 'sell')])).toThrow(
    'box office has no election timer',
  );
});
