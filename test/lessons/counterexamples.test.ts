import { describe, expect, test } from 'vitest';
import { outcomeOf } from '#shared/simulate/outcome.ts';
import { runScript } from '#shared/simulate/run.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { scriptOf } from '#shared/teaching/planning/scripts.ts';
import { BUILT_IN, check, releasedLesson } from './support.ts';

const lessonOf = (id) => parseLesson(BUILT_IN.find((file) => file.id === id));
const play = (script) => outcomeOf(runScript(script)).operations;
const readsIn = (operations) =>
  operations.filter(({ kind }) => kind === 'read').map((read) => read.result?.value ?? read.class);

describe('attempts to refute "Quorums by hand"', () => {
  // This run backs the note that overlap is not yet linearizability.
  const { script } = releasedLesson('34-quorums-by-hand');

  test('a read returns the last confirmed write, even if a copy missed earlier ones', () => {
    const write = (node, value) => ({ do: 'write', node, key: 'colour', value });
    const isolate = (node) => [{ do: 'heal' }, { do: 'isolate', node }];
    const steps = [
      ...isolate('n3'),
      ...['red', 'green', 'grey'].map((value) => write('n1', value)),
      ...isolate('n1'),
      write('n2', 'blue'),
      ...isolate('n2'),
      { do: 'read', node: 'n3', key: 'colour' },
    ].map((step, i) => ({ ...step, at: 3000 * i }));
    expect(readsIn(play({ ...script, steps, until: 40000 }))).toEqual(['blue']);
  });

  test('the value goes back whatever the delays, and although the network heals in between', () => {
    const steps = script.steps.map((step) => (step.do === 'heal' ? { ...step, at: step.at - 400 } : step));
    for (let seed = 1; seed <= 100; seed++)
      expect(readsIn(play({ ...script, steps, seed })), `seed ${seed}`).toEqual(['green', 'red']);
  });
});

describe('attempts to refute "Merging by hand"', () => {
  const lesson = lessonOf('35-merging-by-hand');
  const { options } = lesson.slides.findLast(({ kind }) => kind === 'exercise').task;

  test('every rule meets the same partition, and confirms every change', () => {
    const scripts = options.flatMap(({ runs }) => runs.map((run) => scriptOf(lesson, run)));
    const faultsIn = ({ steps }) => steps.filter((step) => !('key' in step));
    for (const script of scripts) {
      expect(faultsIn(script)).toEqual(faultsIn(scripts[0]));
      expect(play(script).filter((operation) => operation.class !== 'ok')).toEqual([]);
    }
  });

  test('as the notes admit, the first two rules make the copies agree without tags', () => {
    const { runs } = check(lesson).rehearsal;
    for (const run of options.slice(0, 2).flatMap((option) => option.runs))
      expect(runs[run].held.cart, run).toHaveLength(1);
  });
});

test('in "Writing on both sides of a partition", a single copy differs only in B’s read', () => {
  const { script } = lessonOf('05-both-said-yes');
  const steps = script.steps.filter((step) => 'key' in step);
  expect(readsIn(play(script))).toEqual(['blue', 'orange', 'blue']);
  expect(readsIn(play({ ...script, system: 'single-copy', steps }))).toEqual(['blue', 'blue', 'blue']);
});
