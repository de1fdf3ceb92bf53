import { expect, test } from 'vitest';
import { POLL, STAGED } from './example.ts';
import { VirtualClass } from './virtual-class.ts';

const next = (room: VirtualClass) => room.press('next');

test.each<[string, (room: VirtualClass) => Promise<unknown>]>([
  ['Next', next],
  ['Next during the second vote', (room) => room.press('vote-again').then(() => next(room))],
  ['Next while a poll covers it', (room) => room.cue({ kind: 'ask', question: POLL }).then(() => next(room))],
])('the prediction closes when the run starts, by %s', async (_, startRun) => {
  const room = await VirtualClass.open(STAGED, 2);
  const [early, late] = room.students;
  await room.playTo('predict');
  expect(await room.vote(early, 0)).toEqual({ ok: true });

  await startRun(room);
  expect(room.wall.slide.section).toBe('run');
  expect(late.question).toMatchObject({ text: STAGED.words.question, is: 'closed' });
  for (const student of room.students) {
    expect(await room.vote(student, 1)).toMatchObject({ ok: false, message: 'question: the vote is closed' });
  }

  await room.playTo('result');
  expect(room.students.map(({ question }) => question.mine)).toEqual([0, null]);
});

test('nothing reopens the prediction during the run', async () => {
  const room = await VirtualClass.open(STAGED, 1);
  const [student] = room.students;
  await room.playTo('run');
  const attempts = {
    'the `again` cue': () => room.cue({ kind: 'again' }),
    'Vote again': () => room.press('vote-again'),
    Back: () => room.press('back'),
    'Vote again after Back': () => room.press('vote-again'),
    'the `again` cue after Back': () => room.cue({ kind: 'again' }),
    'a restart of the server': () => room.restart('kill'),
  };
  for (const [name, attempt] of Object.entries(attempts)) {
    await attempt();
    expect(await room.vote(student, 1), name).toMatchObject({
      ok: false,
      message: 'question: the vote is closed',
    });
  }
});
