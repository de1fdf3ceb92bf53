import { describe, expect, test } from 'vitest';
import { outcomeOf } from '../../shared/simulate/outcome.ts';
import { runScript } from '../../shared/simulate/run.ts';
import { parseLesson } from '../../shared/teaching/check-lesson.ts';
import { scriptOf } from '../../shared/teaching/scripts.ts';
import { BUILT_IN } from './support.ts';

const lessonOf = (id) => parseLesson(BUILT_IN.find((file) => file.id === id));
const play = (script) => outcomeOf(runScript(script)).operations;
const readsIn = (operations) =>
  operations.filter(({ kind }) => kind === 'read').map((read) => read.result?.value ?? read.class);

describe('attempts to refute "Quorums by hand"', () => {
  const { script } = lessonOf('34-quorums-by-hand');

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

  test('as the notes admit, a remove fails before Riak has noticed the partition', () => {
    const script = scriptOf(lesson, 'tags-remove');
    const steps = script.steps.map((step) => (step.do === 'remove' ? { ...step, at: 4000 } : step));
    expect(play({ ...script, steps }).find(({ kind }) => kind === 'remove').class).toBe('fail');
  });

  test('a read that needs a majority fails instead of being stale', () => {
    const steps = lesson.script.steps
      .filter((step) => step.do !== 'heal')
      .map((step) => (step.do === 'read' ? { ...step, options: { pr: 2 } } : step));
    expect(readsIn(play({ ...lesson.script, steps, until: 90000 }))).toEqual(['fail', 'fail']);
  });
});
