import { expect, test } from 'vitest';
import { releasedLesson } from '../lessons/support.ts';
import { VirtualClass } from './virtual-class.ts';

test('a phone is told while a poll is on top of the lesson', async () => {
  const room = await VirtualClass.open('05-both-said-yes', 1);
  const [student] = room.students;
  await room.playTo('predict');
  const question = { text: 'Ready?', choices: [{ text: 'Yes' }, { text: 'No' }] };
  const seen = [];
  for (const cue of [null, { kind: 'ask', question }, { kind: 'dismiss' }]) {
    if (cue !== null) await room.cue(cue);
    await room.pass(300);
    seen.push(student.activity.hasPoll);
  }
  expect(seen).toEqual([false, true, false]);
});

test('a phone points to the wall while it shows a run that the student’s node has no part in', async () => {
  const file = releasedLesson('05-both-said-yes');
  const slides = file.slides.filter(({ kind }) => kind !== 'result' && kind !== 'term');
  const ending = [{ kind: 'result' }, ...file.slides.filter(({ kind }) => kind === 'term')];
  const room = await VirtualClass.open({ ...file, slides: [...slides, ...ending] }, 1);
  await room.playTo('run', 'scene');
  expect(room.students[0].activity.task).toBe('watch');
  await room.playTo('run', 'compare');
  await room.pass(300);
  expect(room.students[0].activity).toMatchObject({ task: 'wait', caption: room.wall.slide.content.caption });
});
