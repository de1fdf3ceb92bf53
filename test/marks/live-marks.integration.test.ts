import { expect, test } from 'vitest';
import { POLL, STAGED } from '../teaching/example.ts';
import { VirtualClass } from '../teaching/virtual-class.ts';

const FREE_PLAY = { form: { system: 'last-write-wins', nodes: 5 } };

async function correct(room: VirtualClass, patch: object): Promise<void> {
  await room.settle(room.classroom.stored.marking.correct(patch));
  await room.pass(1000);
}

/** Ana is right and then wrong, and Ben the other way round. */
async function discussedPoll(): Promise<VirtualClass> {
  const room = await VirtualClass.open(FREE_PLAY, 2);
  await room.cue({ kind: 'ask', question: { ...POLL, explains: 'It is late.' }, key: 1 });
  for (const [i, student] of room.students.entries()) await room.vote(student, 1 - i);
  await room.cue({ kind: 'close' });
  await room.cue({ kind: 'again' });
  for (const [i, student] of room.students.entries()) await room.vote(student, i);
  return room;
}

test('the question on the screens follows the class’s choice of the answer that counts', async () => {
  const room = await discussedPoll();
  const marks = () => room.students.map(({ question }) => question.mark);
  const rules = () => [room.teacher, room.wall, ...room.students].map(({ question }) => question.pointFor);
  expect([marks(), new Set(rules())]).toEqual([[undefined, undefined], new Set(['last'])]);
  await room.cue({ kind: 'reveal' });
  expect(marks()).toEqual(['wrong', 'right']);

  await correct(room, { counts: 'first' });
  expect([marks(), new Set(rules())]).toEqual([['right', 'wrong'], new Set(['first'])]);
  expect(room.students.map(({ question }) => question.isRight)).toEqual([false, true]);
  expect(room.teacher.latest['classroom'].pointFor).toBe('first');

  await correct(room, { questions: { 1: { isCounted: false } } });
  expect(new Set(rules())).toEqual(new Set([undefined]));
});

test('a new phone is not told whether the answer from the old one was right', async () => {
  const room = await discussedPoll();
  await correct(room, { counts: 'first' });
  room.students[0].disconnect();
  const phone = await room.join('Student 1', undefined, true);
  await room.pass(500);
  await room.vote(phone, 0);
  await room.cue({ kind: 'reveal' });
  expect(phone.question).toMatchObject({ mine: 0, isRight: false, mark: 'other-device' });
});

test('a changed key hides the explanation, and is the key when the question is asked again', async () => {
  const room = await discussedPoll();
  const [ana] = room.students;
  await room.cue({ kind: 'reveal' });
  expect(ana.question).toMatchObject({ isRight: false, why: 'It is late.' });

  await correct(room, { questions: { 1: { right: [0] } } });
  const corrected = { right: [1, 0], why: null, isKeyCorrected: true };
  expect(room.wall.question).toMatchObject(corrected);
  expect(ana.question).toMatchObject({ ...corrected, isRight: true, mark: 'right' });
  expect(room.teacher.latest['quiz'].quiz.key).toBe(0);

  await room.cue({ kind: 'ask-again', question: 1 });
  await room.vote(ana, 0);
  await room.cue({ kind: 'reveal' });
  expect(ana.question).toMatchObject({ number: 2, right: [1, 0], isRight: true, why: null });
  expect(ana.question.pointFor).toBeUndefined();
});

test('a lesson’s slide says which vote counts, and the phone’s score follows it', async () => {
  const room = await VirtualClass.open(STAGED, 1);
  const [ana] = room.students;
  await correct(room, { counts: 'first', predictions: 'right' });
  await room.playTo('predict');
  await room.vote(ana, 1);
  await room.press('vote-again');
  await room.vote(ana, 0);
  expect(room.wall.slide.content.question).toMatchObject({ round: 2, pointFor: 'first' });
  await room.playTo('result');
  expect([ana.question.mark, ana.activity.score]).toEqual(['right', { right: 1, of: 1 }]);
});
