import { expect, test } from 'vitest';
import type { ScriptStep } from '#shared/simulate/script.ts';
import { nodeIn, nodesIn, run, texts } from '../support/scenes.ts';

const decide = (at: number, node: string, option: string): ScriptStep => ({ at, do: 'decide', node, option });

test.each([
  [2000, 'Waiting delayed 1 customer and brought new answers for 1'],
  [5000, 'Waiting delayed 1 customer and brought no new answers'],
])('seats: with a heal at %i ms, the picture says what came of waiting', (heal, text) => {
  const scene = run({
    system: 'box-office',
    workload: 'seats',
    knobs: { byHand: true },
    until: 6000,
    steps: [
      { at: 0, do: 'cut', between: ['A', 'B'] },
      { at: 100, do: 'reserve', node: 'n1', key: '2A', value: 'Ada' },
      { at: 100, do: 'reserve', node: 'n3', key: '2B', value: 'Ben' },
      decide(100, 'n1', 'wait'),
      { at: heal, do: 'heal' },
    ],
  }).at(6000);
  expect(texts(scene.summary)).toEqual(['No seat was sold twice', text]);
});

test('accounts: `keys` selects the accounts that are drawn, and the total still counts all', () => {
  const scene = run({
    system: 'two-phase-commit',
    workload: 'bank',
    groups: {},
    knobs: { byHand: true },
    until: 1000,
    steps: [
      { at: 100, do: 'write', node: 'n1', key: 'Amy', value: 100 },
      { at: 100, do: 'write', node: 'n2', key: 'Boris', value: 50 },
    ],
  }).at(1000, { view: { kind: 'accounts', keys: ['Boris'] } });
  expect(nodesIn(scene)).toMatchObject([{ ids: ['n2'], holdings: [{ key: 'Boris' }] }]);
  expect(texts(scene.summary)).toEqual(['All accounts: 150, correct']);
});

test('accounts: a transfer shows the votes on it', () => {
  const transfer = (at: number, value: number): ScriptStep => ({
    at,
    do: 'transfer',
    node: 'n3',
    key: 'Amy',
    to: 'Boris',
    value,
  });
  const bank = run({
    system: 'two-phase-commit',
    workload: 'bank',
    groups: {},
    knobs: { byHand: true },
    until: 2500,
    steps: [transfer(100, 10), transfer(1000, 5000), decide(1500, 'n3', 'abort'), transfer(1500, 10)],
  });
  const notesAt = (time: number, since: number) =>
    nodeIn(bank.at(time, { view: { kind: 'accounts' }, since }), 'n3').requests.map(({ notes }) =>
      texts(notes),
    );
  expect([...notesAt(1500, 0), ...notesAt(2500, 1500)]).toEqual([
    ['all voted yes'],
    ['n1 voted\u00a0no'],
    ['aborted despite all yes votes'],
  ]);
});

test('votes: a denial and a declined majority are shown', () => {
  const scene = run({
    system: 'etcd',
    nodes: 3,
    groups: {},
    until: 2000,
    knobs: { byHand: true, preVote: false, electionMs: 20_000 },
    steps: [
      // A later answer would open the decision again.
      { at: 0, do: 'link', from: 'n3', to: ['n2'], delay: 300 },
      { at: 100, do: 'timeout', node: 'n3' },
      decide(100, 'n1', 'deny'),
      decide(100, 'n3', 'decline'),
    ],
  }).at(2000, { view: { kind: 'votes' } });
  expect(['n1', 'n2', 'n3'].map((node) => texts(nodeIn(scene, node).notes))).toEqual([
    ['denied n3'],
    ['voted for n3'],
    ['voted for itself', 'chose not to lead'],
  ]);
});

test('votes: a majority that came after another node had won is marked', () => {
  const scene = run({
    system: 'etcd',
    nodes: 3,
    groups: {},
    until: 2000,
    knobs: { byHand: true, preVote: false, checkQuorum: false, electionMs: 20_000 },
    steps: [
      { at: 0, do: 'link', from: 'n3', to: ['n1', 'n2'], delay: 400 },
      { at: 0, do: 'decide', node: 'n2', decision: 'vote/1/n3', option: 'grant' },
      { at: 100, do: 'timeout', node: 'n1' },
      { at: 100, do: 'timeout', node: 'n3' },
    ],
  }).at(2000, { view: { kind: 'votes' } });
  expect(texts(nodeIn(scene, 'n3').notes)).toEqual(['voted for itself', 'too late to lead']);
});
