import { expect, test } from 'vitest';
import { currentEngine } from '#shared/engine/engines.ts';
import { nodesOf } from '#shared/scene/contents.ts';
import { playWorld, REPLIES, type Reply } from '#shared/teaching/exercises/world-run.ts';
import { judgeWorld, worlds } from '#shared/teaching/exercises/worlds.ts';

const engine = currentEngine.number;
const prepared = worlds.prepare({}, { engine }, { choices: [], details: [] });
const closed = { entries: [], earlier: new Map() };
const play = (reply: Reply, isPartitioned: boolean) =>
  [false, true].map((hasNewWrite) =>
    playWorld({ engine, values: ['red', 'green'], reply, isPartitioned, hasNewWrite }),
  );
const outcomeOf = (answer: number[] | null) => worlds.outcome(prepared, { answer }, closed);

test.each(REPLIES)('only the partition keeps n2 from telling the worlds apart: %s', (reply) => {
  const [first, second] = play(reply, true);
  expect(first.inputs).toEqual(second.inputs);
  expect(first.simulation.world.nodeDigest('n2')).toBe(second.simulation.world.nodeDigest('n2'));
  const [, write, read] = second.simulation.world.operations;
  expect(write).toMatchObject({ value: 'green', class: 'ok' });
  expect(write.returned).toBeLessThan(read.invoked);

  const healthy = play(reply, false);
  expect(healthy[0].inputs).not.toEqual(healthy[1].inputs);
});

test('every answer breaks a promise in some world', () => {
  expect(REPLIES.map((_, choice) => outcomeOf([choice]).worlds.map(({ verdict }) => verdict))).toEqual([
    ['correct', 'inconsistent'],
    ['inconsistent', 'correct'],
    ['unavailable', 'unavailable'],
    ['unavailable', 'unavailable'],
  ]);
});

test('without the partition, asking n1 is right in both worlds', () => {
  expect(play('wait', false).map(judgeWorld)).toEqual(['correct', 'correct']);
});

test('an old value is called stale, and a guess is not', () => {
  const anomalies = (choice: number) =>
    outcomeOf([choice]).worlds.map(({ scene }) => nodesOf(scene)[1].requests[0].anomaly);
  expect([anomalies(0), anomalies(1)]).toEqual([
    [null, 'stale read'],
    ['never written', null],
  ]);
});

test('the student sees only what reached n2', () => {
  const { inputs, scene } = worlds.task(prepared, null, closed.earlier);
  expect(inputs).toMatchObject([{ from: 'n1', value: 'red' }, { kind: 'read' }]);
  expect(JSON.stringify(scene)).not.toMatch(/green|partition|n1/);
});

test('a student who gave no answer sees both worlds undecided, and is not counted', () => {
  expect(outcomeOf(null)).toMatchObject({ choice: null, worlds: [{ verdict: null }, { verdict: null }] });
  const entries = [[0], null, [3], [0]].map((answer) => ({ answer }));
  expect(worlds.results(prepared, { entries }, 'error')).toMatchObject({ choice: 2, counts: [2, 0, 0, 1] });
});
