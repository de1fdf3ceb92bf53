import { expect, test } from 'vitest';
import { CUT, write } from './example.ts';
import { newRef, VirtualClass } from './virtual-class.ts';

const FORM = { system: 'last-write-wins', nodes: 3, groups: { A: ['n1'], B: ['n2', 'n3'] } };
const NOTE = 'Graded on what happened before the question was asked.';
const READ = { kind: 'read', key: 'colour' };
const WRITES = { ops: { kind: 'write' } };
const HEAL = { kind: 'heal', between: null };

const send = (room: VirtualClass, request, student = room.at('n1')) =>
  room.settle(student.send('operate', { ref: newRef(), request }));
const command = (room: VirtualClass, given) =>
  room.settle(room.teacher.send('everywhere', { ref: newRef(), command: given }));
const ask = (room: VirtualClass, of) =>
  room.cue({ kind: 'ask', question: { text: 'How many?', number: { min: 0, max: 60, of } } });

async function graded(room: VirtualClass) {
  await room.pass(200);
  await room.cue({ kind: 'grade' });
  return [room.wall.question.span?.found, room.wall.question.why];
}

async function afterThreeWrites(): Promise<VirtualClass> {
  const room = await VirtualClass.open({ form: FORM }, 2);
  for (const value of ['red', 'green', 'blue']) await send(room, write(value));
  return room;
}

test('a question is graded on the past until something that it is about happens', async () => {
  const room = await afterThreeWrites();
  await ask(room, WRITES);
  await room.vote(room.at('n1'), 3);
  expect(await graded(room)).toEqual([3, NOTE]);
  expect(room.at('n1').question.isRight).toBe(true);
  await send(room, READ);
  expect(await graded(room)).toEqual([3, NOTE]);
  await send(room, write('black'));
  expect(await graded(room)).toEqual([1, null]);
});

test('requests in the same virtual millisecond as the question are on their own side of it', async () => {
  const room = await VirtualClass.open({ form: FORM }, 1);
  await command(room, { kind: 'pace', perMille: 20 });
  for (const value of ['red', 'green']) await send(room, write(value));
  await ask(room, WRITES);
  expect(await graded(room)).toEqual([2, NOTE]);
  await send(room, write('blue'));
  expect(await graded(room)).toEqual([1, null]);
});

test('a past partition can be asked about, but does not answer a question about a new one', async () => {
  const room = await afterThreeWrites();
  await room.pass(500);
  await command(room, CUT);
  await send(room, write('black'));
  await room.pass(2000);
  await command(room, HEAL);
  await room.pass(8000);
  await ask(room, { divergence: true });
  const [seconds, why] = await graded(room);
  expect([seconds >= 2, why]).toEqual([true, NOTE]);
  await ask(room, { ops: { kind: 'write', phase: 'during' } });
  expect(await graded(room)).toEqual([1, NOTE]);
  await command(room, CUT);
  expect(await graded(room)).toEqual([null, null]);
});

test('choices about a past anomaly are graded, and the explanation follows the note', async () => {
  const room = await afterThreeWrites();
  await room.pass(500);
  await command(room, CUT);
  await send(room, write('black'), room.at('n2'));
  await room.pass(500);
  await send(room, READ);
  await room.pass(500);
  const stale = { mishap: 'stale read' };
  const choices = [
    { text: 'Yes', when: stale },
    { text: 'No', when: { not: stale } },
  ];
  await room.cue({
    kind: 'ask',
    question: { text: 'Stale?', choices, expected: 0, explains: 'n1 was cut off.' },
  });
  await graded(room);
  expect(room.wall.question).toMatchObject({ right: [1, 0], why: `${NOTE} n1 was cut off.` });
});

test('the past does not reach a goal', async () => {
  const room = await afterThreeWrites();
  await room.cue({ kind: 'ask', question: { text: 'Write!', goal: WRITES } });
  await graded(room);
  expect(room.wall.question).toMatchObject({ right: [0], why: null });
});

test('the wall says in how many clusters the past was graded', async () => {
  const room = await VirtualClass.open({ form: { ...FORM, overflow: 'grow' } }, 6);
  await send(room, write('red'), room.at('n1', 1));
  await ask(room, WRITES);
  await send(room, write('red'), room.at('n1', 2));
  expect((await graded(room))[1]).toMatch(/^In 1 of 2 clusters, graded on what happened before/);
  expect([1, 2].map((cluster) => room.at('n1', cluster).question.why)).toEqual([NOTE, null]);
});
