import { expect, test } from 'vitest';
import { valuesAt } from '#shared/analysis/narrative/data.ts';
import { fatesOf } from '#shared/analysis/fates/fates.ts';
import { idsWith } from '#shared/analysis/fates/model.ts';
import { conflictOf, lossOf, nodesByVersions } from '#shared/teaching/merge/conflict.ts';
import { mergeRequest } from '#shared/teaching/merge/request.ts';
import type { MergeRound } from '#shared/teaching/merge/round.ts';
import { optionsOf } from '#shared/teaching/merge/tally.ts';
import { CUT, GuidedRun, HEAL, request } from '../support/guided-run.ts';
import { sweepEvery } from '../support/sweep.ts';

const held = ({ simulation }: GuidedRun, key: string) => valuesAt(simulation, key, simulation.world.nodes);

/** A removes the apples and adds bread. Later, B adds cheese. */
function twoCarts(system: string): GuidedRun {
  const run = new GuidedRun(system, 'cart');
  const steps = [
    request('n1', 'add', 'cart', 'apples'),
    CUT,
    request('n1', 'remove', 'cart', 'apples'),
    request('n2', 'add', 'cart', 'bread'),
    request('n3', 'add', 'cart', 'cheese'),
    HEAL,
  ];
  for (const step of steps) run.give(step).wait(2000);
  return run;
}

/** Settings under which both sides write and both versions are kept. */
const KNOBS = {
  riak: { allowMult: true },
  voldemort: {
    n: 5,
    requiredReads: 1,
    preferredReads: 5,
    requiredWrites: 1,
    resolver: 'siblings',
    slopInterval: 5000,
  },
};

test.each(
  sweepEvery(2, [
    ['vector-clock', 'cart', 'cart', ['bread']],
    ['vector-clock', 'key-value', 'colour', 'red'],
    ['dynamo', 'cart', 'cart', ['bread']],
    ['couchdb', 'cart', 'cart', ['bread']],
    ['riak', 'key-value', 'colour', 'red'],
    ['voldemort', 'cart', 'cart', ['bread']],
  ]),
)('one merge request ends a conflict on %s with %s', (system, workload, key, result) => {
  const run = new GuidedRun(system, workload, KNOBS[system]).wait(2000);
  run.followUntil('merge');
  const { simulation } = run;
  const operation = mergeRequest(key, conflictOf(simulation, key).versions, [result].flat());
  run.give({ kind: 'operate', node: nodesByVersions(simulation, key)[0], operation }).wait(15_000);
  expect(simulation.world.operations.at(-1)).toMatchObject({ kind: 'merge', class: 'ok' });
  expect(held(run, key)).toEqual([result]);
  expect(run.text).toMatch(/^The versions of \w+ were merged/);
});

test('each way to merge names the acknowledged writes that it loses', () => {
  const proposals = { p1: ['bread', 'cheese'], p2: ['bread'], p3: ['apples', 'bread', 'cheese'], p4: [] };
  const round = {
    ...conflictOf(twoCarts('vector-clock').simulation, 'cart'),
    proposals,
  } as unknown as MergeRound;
  const options = optionsOf(round).map(({ by, keep, loses }) => [by, keep, loses.map(({ label }) => label)]);
  expect(options).toEqual([
    ['class', ['bread', 'cheese'], []],
    ['latest', held(twoCarts('last-write-wins'), 'cart')[0], ['Remove apples', 'Add bread']],
    ['union', ['apples', 'bread', 'cheese'], ['Remove apples']],
  ]);
});

test('a merge keeps an item that was added meanwhile, and the judge finds the one that it drops', () => {
  const run = twoCarts('vector-clock');
  const operation = mergeRequest('cart', held(run, 'cart'), ['bread']);
  run.give(request('n4', 'add', 'cart', 'figs')).wait(1000);
  run.give({ kind: 'operate', node: 'n1', operation }).wait(1000);
  expect(held(run, 'cart')).toEqual([['bread', 'figs']]);
  // Adding figs united both carts, which brought the removed apples back.
  expect(idsWith(fatesOf(run.simulation), 'lost')).toEqual(['n1-2', 'n3-1']);
});

test('last write wins leaves nothing to merge, and only its real losses are shown', () => {
  const { simulation } = twoCarts('last-write-wins');
  expect(conflictOf(simulation, 'cart')).toBeNull();
  expect(lossOf(simulation, 'cart', { lost: ['bread', 'cheese', 'figs'] }).stakes).toMatchObject([
    { label: 'Add bread', node: 'n2' },
  ]);
  expect(simulation.refuse(request('n1', 'merge', 'cart', 'bread'))).toMatch(/does not support merge/);
});

test('the story tells of a removed item that the merge brings back', () => {
  const run = twoCarts('vector-clock');
  const operation = mergeRequest('cart', held(run, 'cart'), ['apples', 'bread']);
  run.give({ kind: 'operate', node: 'n1', operation }).wait(1000);
  expect(run.text).toBe(
    'The versions of cart were merged, and 2 confirmed writes were lost: “Remove apples” and “Add cheese”.',
  );
});

test('a blind write that a heal has overwritten is shown as replaced, also after later writes', () => {
  const run = new GuidedRun('last-write-wins', 'key-value');
  const write = (node, value) => request(node, 'write', 'colour', value);
  for (const step of [CUT, write('n1', 'red'), write('n3', 'green'), HEAL, write('n2', 'red')])
    run.give(step).wait(3000);
  expect(lossOf(run.simulation, 'colour', { writes: ['n1-1'] })).toMatchObject({
    versions: ['green'],
    stakes: [{ node: 'n1', item: 'red', isReplaced: true }],
  });
});
