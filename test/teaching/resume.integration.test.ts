import { expect, test } from 'vitest';
import { BUILT_IN } from '../lessons/support.ts';
import { sweepCases } from '../support/sweep.ts';
import { INTERRUPTIONS, playInterrupted } from './interruptions.ts';

/** CI takes two short lessons: the longest take half a minute each. */
const lessons = sweepCases(BUILT_IN, ({ id }) => /^(06|18)-/.test(id));

test.each(lessons.map(({ id }) => id))('%s resumes after a kill at every step', async (id) => {
  const { commands, ...quiet } = await playInterrupted(id, 2, async () => undefined);
  const { commands: resumed, ...interrupted } = await playInterrupted(id, 2, INTERRUPTIONS.kill);
  expect(interrupted).toEqual(quiet);
  // After a goal is set, time runs freely, so its faults come whenever the teacher presses.
  const hasGoal = BUILT_IN.find((lesson) => lesson.id === id).goal !== undefined;
  if (hasGoal) expect(resumed[0]).toHaveLength(commands[0].length);
  else expect(resumed).toEqual(commands);
});
