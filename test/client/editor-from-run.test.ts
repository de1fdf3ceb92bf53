import { expect, test } from 'vitest';
import { lessonFromScript } from '#client/src/features/lesson-from-run/lesson-from-script.ts';
import { scriptFromRun, type Run } from '#client/src/features/lesson-from-run/script-from-run.ts';
import type { Command } from '#shared/engine/command.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { play } from './editor-support.ts';

const groups = { A: ['n1'], B: ['n2', 'n3'] };
const links = { from: { group: 'A' }, to: { group: 'B' }, oneWay: false };
const write = (node: string, value: string): Command => ({
  kind: 'operate',
  node,
  operation: { kind: 'write', key: 'colour', value },
});

function runOf(system: string, commands: readonly (readonly [number, Command, ref?: null])[]): Run {
  const { header } = compileScript({ seed: 77, system, nodes: 3, groups, steps: [], until: 0 });
  return {
    header,
    entries: commands.map(([at, command, ref = `ref-${at}`], i) => ({ seq: i + 1, at, command, ref })),
  };
}

function operationsOf({ header, entries }: Run, until: number) {
  const simulation = createSimulation(header);
  for (const entry of entries) simulation.apply(entry);
  simulation.advance(until);
  return simulation.world.operations;
}

test('the script repeats the run, with its regrouping, undone faults and slow links', () => {
  const run = runOf('etcd', [
    [10, { kind: 'seat', node: 'n1', by: 'student' }],
    [3210, write('n1', 'red')],
    [4000, { kind: 'link', ...links, delay: 200 }],
    [4100, write('n1', 'gold')],
    [6000, { kind: 'undo', fault: 1 }],
    [6500, { kind: 'move', node: 'n2', group: 'A' }],
    [7000, { kind: 'cut', ...links }],
    [7500, write('n3', 'blue')],
    [11_000, write('n2', 'green')],
    [16_000, { kind: 'undo', fault: 2 }],
    [19_000, { kind: 'crash', node: 'n1', disk: 'kept' }],
    [24_000, write('n3', 'pink')],
  ]);
  const { script, leftOut, isShortened } = scriptFromRun(run);
  const original = operationsOf(run, script.until);
  expect(original.map((operation) => operation.class === 'ok')).toEqual([true, true, false, true, true]);
  expect(operationsOf(compileScript(script), script.until)).toEqual(original);
  expect([leftOut, isShortened]).toEqual([0, false]);
});

test.each([
  ['last-write-wins', ['n1', 'n2'], 0],
  ['single-copy', ['n1', 'n2'], 1],
  ['single-copy', ['n2', 'n3'], 2],
])('with %s and writes at %s during a cut, choice %i alone comes true', (system, nodes, expected) => {
  const writes = nodes.map((node, i) => [3000 + i, write(node, 'red')] as const);
  const { script } = scriptFromRun(runOf(system, [[2000, { kind: 'cut', ...links }], ...writes]));
  expect(play({ ...lessonFromScript(script), expected }).problem).toBeNull();
});

test('a long run keeps its faults and people’s requests before bots’, and loses its pauses', () => {
  const bots = Array.from({ length: 200 }, (_, i) => [1000 + i, write('n2', 'bot'), null] as const);
  const run = runOf('last-write-wins', [
    ...bots,
    [7_000_000, { kind: 'cut', ...links }],
    [7_000_500, write('n1', 'mine')],
  ]);
  const { script, leftOut, isShortened } = scriptFromRun(run);
  expect([script.steps.length, leftOut, isShortened]).toEqual([31, 171, true]);
  expect(script.steps.slice(-2)).toMatchObject([{ do: 'cut' }, { value: 'mine' }]);
  expect(play(lessonFromScript(script)).problem).toBeNull();
});

const read = (node: string, options?: object, key = 'colour'): Command => ({
  kind: 'operate',
  node,
  operation: { kind: 'read', key, ...(options && { options }) },
});

test.each([
  ['a stale read', [[9000, read('n1')]], 'Now n1 reads “colour”.', 'red'],
  ['a fresh read', [[9000, read('n3')]], 'Now n3 reads “colour”.', 'blue'],
  [
    'the later of two reads',
    [
      [9000, read('n1')],
      [12_000, read('n1', { consistency: 'QUORUM' })],
    ],
    'at consistency level QUORUM',
    'Nothing: not served',
  ],
  [
    'the read during the fault, not the one after it',
    [
      [9000, read('n1')],
      [12_000, { kind: 'heal', between: null }],
      [50_000, read('n1', { consistency: 'ALL' })],
    ],
    'Now n1 reads “colour”.',
    'red',
  ],
] as const)('the lesson asks what %s returns', (_, reads, question, answer) => {
  const { script } = scriptFromRun(
    runOf('cassandra', [
      [3000, write('n1', 'red')],
      [5000, { kind: 'cut', ...links }],
      [7000, write('n2', 'blue')],
      ...reads,
    ]),
  );
  const lesson = lessonFromScript(script);
  expect(lesson.words.question).toContain(question);
  expect(lesson.words.choices).toEqual(['red', 'blue', 'Something else', 'Nothing: not served']);
  expect(play({ ...lesson, expected: lesson.words.choices.indexOf(answer) }).problem).toBeNull();
});

test('of a collection, the lesson asks whether the read is stale', () => {
  const add: Command = {
    kind: 'operate',
    node: 'n2',
    operation: { kind: 'add', key: 'cart', value: 'milk' },
  };
  const { script } = scriptFromRun(
    runOf('vector-clock', [
      [2000, { kind: 'cut', ...links }],
      [3000, add],
      [5000, read('n1', undefined, 'cart')],
    ]),
  );
  const lesson = lessonFromScript({ ...script, workload: 'cart' });
  expect(play({ ...lesson, expected: lesson.words.choices.indexOf('A stale answer') }).problem).toBeNull();
});
