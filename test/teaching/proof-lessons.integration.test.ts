import { describe, expect, test } from 'vitest';
import { currentEngine } from '#shared/engine/engines.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { playRun } from '#shared/teaching/rehearsal/rehearsal.ts';
import { runNames, scriptOf } from '#shared/teaching/planning/scripts.ts';
import { BUILT_IN } from '../lessons/support.ts';
import { sweepRow } from '../support/sweep.ts';
import { giveUnrulyLesson } from './unruly-class.ts';

describe.each([
  ['36-could-one-copy', 0],
  ['37-nobody-has-both', 1],
])('%s', (id, row) => {
  const file = BUILT_IN.find((lesson) => lesson.id === id);

  test.each(runNames(file))('without its faults, the run %s keeps both promises', (run) => {
    const script = scriptOf(file, run);
    const control = { ...script, steps: script.steps.filter((step) => !['cut', 'link'].includes(step.do)) };
    const plan = planOf({ ...file, runs: { ...file.runs, control } });
    const { operations, verdictOn } = playRun(plan, 'control', currentEngine.number);
    expect(verdictOn('linearizable').verdict).toBe('ok');
    expect(operations.filter((operation) => operation.class !== 'ok')).toEqual([]);
  });

  test.each(sweepRow([1, 5, 30], row))(
    'an unruly class of %i finishes it, and is graded correctly',
    async (students) => {
      expect(await giveUnrulyLesson(students, { file, students })).not.toEqual(new Set());
    },
  );
});
