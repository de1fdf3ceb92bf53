import { describe, expect, test } from 'vitest';
import { requestStatesAt } from '#client/src/diagrams/journey/request-states.ts';
import { t } from '#client/src/features/slow-motion/messages.ts';
import { stepTextsOf } from '#client/src/features/slow-motion/step-text.ts';
import { followRequests } from '#shared/analysis/journey/follow.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { playScenario } from '../support/fault-scenario.ts';
import { record, textOf } from '../support/recordings.ts';

/* A slow motion gives the cause that holds at each step, and leaves nothing in its picture unexplained. */

const groups = { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5', 'n6'] };
const CUT = { at: 8000, do: 'cut', between: ['A', 'B'] };
const HEAL = { at: 40_000, do: 'heal' };
const write = (at: number, node: string, value: string) => ({ at, do: 'write', node, key: 'colour', value });
const transfer = (at: number, node: string) => ({
  at,
  do: 'transfer',
  node,
  key: 'bob',
  to: 'alice',
  value: 10,
});

/** The slow motion of the request that is sent at `sentAt`. */
function follow(sentAt: number, system: string, steps: object[], settings = {}) {
  const until = 70_000;
  const { header, entries } = compileScript({ system, seed: 3, nodes: 6, groups, until, steps, ...settings });
  const { operations } = playScenario({ header, entries, until }, undefined, Infinity).world;
  const request = operations.find(({ invoked }) => invoked === sentAt);
  const text = textOf(record(header, entries, until, Infinity));
  const round = { text, from: 0, until: { seq: entries.length, now: until }, requests: [request] };
  return followRequests(round)[request.id];
}

const detailsOf = (journey): string[] => stepTextsOf(journey).map(({ detail }) => detail);

describe('a request that outlasts its fault', () => {
  const isolation = { ...CUT, between: [['n1'], ['n2', 'n3', 'n4', 'n5', 'n6']] };
  test.each([
    ['etcd', CUT, 'n1', 33_000, t('afterRepair.electing')],
    ['etcd', isolation, 'n1', 33_000, t('afterRepair.outOfTouch', { node: 'n1' })],
    ['hbase', CUT, 'n6', 11_000, t('afterRepair.notResent')],
    ['voldemort', CUT, 'n1', 38_700, t('afterRepair.tooFew')],
  ])('is told why on %s, once (%#)', (system, cut, node, at, sentence) => {
    const journey = follow(at, system, [write(4000, node, 'red'), cut, write(at, node, 'blue'), HEAL]);
    expect(detailsOf(journey).filter((detail) => detail.includes(sentence))).toHaveLength(1);
  });
});

test('a seat is said to look free only if no third request can have reserved it for the same person', () => {
  const reserve = (at: number, node: string, value: string) => ({
    at,
    do: 'reserve',
    node,
    key: '3A',
    value,
  });
  const [first, third, second] = [
    reserve(10_000, 'n1', 'Ada'),
    reserve(11_000, 'n5', 'Grace'),
    reserve(20_000, 'n4', 'Grace'),
  ];
  const textWith = (...requests: object[]): string =>
    detailsOf(follow(first.at, 'last-write-wins', [CUT, ...requests, HEAL], { workload: 'seats' })).join(' ');
  const looksFree = t('looksFree', { topic: 'other' });
  expect(textWith(first, second)).toContain(looksFree);
  expect(textWith(first, third, second)).not.toContain(looksFree);
});

describe('two sales of one stock', () => {
  const buy = (at: number, node: string) => ({ at, do: 'checkout', node, key: 'tickets', value: 6 });
  const unseen = t('sales.unseen', { isCard: false });
  /** The last step's text, and the state of the first sale in its picture. */
  const endingOf = (steps: object[], settings = {}) => {
    const journey = follow(10_000, 'last-write-wins', [...steps, HEAL], { workload: 'stock', ...settings });
    const [own] = requestStatesAt(journey, journey.steps.length - 1).filter(({ node }) => node === 'n1');
    return { ...stepTextsOf(journey).at(-1), state: own.state };
  };

  test('are blamed on the cut between them, and both stand', () => {
    const { detail, state } = endingOf([CUT, buy(10_000, 'n1'), buy(12_000, 'n4')]);
    expect([detail.includes(unseen), state]).toEqual([true, 'confirmed']);
  });

  test('are not blamed on it if a clock is skewed, and the picture shows the loss that the text tells', () => {
    const skew = { at: 4000, do: 'skew', node: 'n2', offset: 600_000 };
    const { text, detail, state } = endingOf([skew, CUT, buy(10_000, 'n1'), buy(12_000, 'n4')]);
    expect(detail).not.toContain(unseen);
    expect([text, state]).toEqual([expect.stringMatching(/\blost\b/), 'lost']);
  });

  test('are not blamed on a cut that came after both', () => {
    const later = [
      { ...CUT, at: 15_000 },
      { ...buy(16_000, 'n1'), value: 1 },
    ];
    const { detail, state } = endingOf([buy(10_000, 'n1'), buy(10_001, 'n4'), ...later]);
    expect([detail.includes(unseen), state]).toEqual([false, 'lost']);
  });

  test('are not blamed on a cut between other groups', () => {
    const three = { A: ['n1', 'n2'], B: ['n3', 'n4'], C: ['n5', 'n6'] };
    const steps = [{ ...CUT, between: ['A', 'C'] }, buy(10_000, 'n1'), buy(10_001, 'n4')];
    const { detail, state } = endingOf(steps, { groups: three });
    expect([detail.includes(unseen), state]).toEqual([false, 'lost']);
  });
});

test('a lock is not the only cause where a one-way cut would stop the answer', () => {
  // Both accounts are on n2. The first two transfers open the connections.
  const pay = (at: number, node: string) => ({ ...transfer(at, node), to: 'carol' });
  const steps = [
    pay(4000, 'n5'),
    pay(5000, 'n6'),
    { at: 8000, do: 'cut', from: 'A', to: 'B' },
    pay(9000, 'n5'),
    pay(10_000, 'n6'),
  ];
  const journey = follow(10_000, 'two-phase-commit', steps, { workload: 'bank' });
  expect(detailsOf(journey)[1]).toContain(t('answerCutOff', { from: 'n2', to: 'n6' }));
});

test('a transfer that asks the nodes of both accounts blames none of them by name', () => {
  const journey = follow(28_000, 'couchdb', [CUT, transfer(28_000, 'n6'), HEAL], {
    workload: 'bank',
    knobs: { mode: 'cluster' },
  });
  const [placement, ...later] = detailsOf(journey);
  expect(placement).toMatch(/^The account “bob” belongs on/);
  expect(later.join(' ')).toContain(t('stalled.unnamed'));
  expect(later.join(' ')).not.toMatch(/n[1-5]/);
});

test('a lock’s holder that asks again is not shown as getting ahead, and the lock is not placed with the data', () => {
  const lock = (at: number, node: string, value: string) => ({ at, do: 'lock', node, key: 'printer', value });
  const crash = { at: 4000, do: 'crash', node: 'n3' };
  const steps = [crash, lock(5000, 'n6', 'Ada'), lock(20_000, 'n1', 'Grace'), lock(22_000, 'n6', 'Leslie')];
  const journey = follow(20_000, 'lease', steps, { workload: 'lock' });
  expect(journey.requests.rival?.invoked).not.toBe(22_000);
  expect(detailsOf(journey)[0]).not.toContain('n2');
});

test('a sibling that the journey does not follow is announced', () => {
  const writes = [write(9000, 'n1', 'red'), write(10_000, 'n4', 'blue'), write(10_000, 'n5', 'gold')];
  const details = detailsOf(follow(9000, 'vector-clock', [CUT, ...writes, HEAL]));
  expect(details.join(' ')).toContain(t('others.meanwhile', { topic: 'write' }));
});

test('a sale is not taken for the sales around it, and the count that stays has a reason', () => {
  const sell = (at: number, node: string) => ({
    at,
    do: 'checkout',
    node,
    key: 'ap/trip2-stock-0-lamp',
    value: 3,
  });
  const sales = [sell(9000, 'n4'), sell(11_000, 'n1'), sell(13_000, 'n5'), sell(15_000, 'n6')];
  const details = detailsOf(follow(11_000, 'last-write-wins', [CUT, ...sales, HEAL], { workload: 'stock' }));
  expect(details[0]).toContain(t('others.earlier', { topic: 'sale' }));
  expect(details[2]).toContain(t('others.meanwhile', { topic: 'sale' }));
  expect(details.at(-1)).toContain(t('sales.keptLatest', { group: 'B' }));
});

test('a refused stroke is explained by the copy that refused it', () => {
  const paint = (at: number, node: string) => ({
    at,
    do: 'reserve',
    node,
    key: 'pic1-7x7-r6c2',
    value: `A ${node}`,
  });
  const journey = follow(12_000, 'last-write-wins', [CUT, paint(9000, 'n1'), paint(12_000, 'n2')], {
    workload: 'seats',
  });
  expect(detailsOf(journey)[2]).toBe(t('alreadyPainted', { node: 'n2' }));
});
