import { expect, test } from 'vitest';
import { CUT, EXAMPLE, STAGED, write } from './example.ts';
import { newRef, VirtualClass } from './virtual-class.ts';

const FORM = { system: 'last-write-wins', nodes: 3, groups: { A: ['n1'], B: ['n2', 'n3'] } };
const send = (room: VirtualClass, student, request) =>
  room.settle(student.send('operate', { ref: newRef(), request }));
const command = (room: VirtualClass, given) =>
  room.settle(room.teacher.send('everywhere', { ref: newRef(), command: given }));
const numberOf = (of) => ({ kind: 'ask', question: { text: 'How many?', number: { min: 0, max: 60, of } } });

test('a stray request changes the run but nobody’s grade, and the screens say so', async () => {
  const room = await VirtualClass.open(STAGED, 3);
  await room.playTo('predict');
  for (const [i, student] of room.students.entries()) await room.vote(student, i);
  await room.playTo('run');
  await send(room, room.at('n1'), write('blue'));
  await room.press('next');
  await room.until(() => !room.wall.slide.content.isPlaying);
  expect(room.wall.slide.content).toMatchObject({
    caption: 'Both sides read.',
    outcome: null,
    disturbance: 'live',
  });
  await room.playTo('result');
  expect(room.wall.slide.content).toMatchObject({
    headline: 'n1 still reads red.',
    rightChoice: 1,
    changed: 1,
  });
  expect(room.students.map(({ activity }) => activity.result)).toMatchObject(
    [false, true, false].map((isRight) => ({ isRight, changed: true, explanation: EXAMPLE.words.explains })),
  );
  expect(room.students[2].question).toMatchObject({
    right: [0, 1, 0],
    isRight: false,
    why: EXAMPLE.words.explains,
  });
});

test('the wall shows an undisturbed cluster if there is one, and counts the others', async () => {
  const room = await VirtualClass.open(STAGED, 6);
  await room.playTo('run');
  await send(room, room.at('n1', 1), write('blue'));
  await room.press('next');
  await room.until(() => !room.wall.slide.content.isPlaying);
  expect(room.wall.slide.content).toMatchObject({
    outcome: 'n1 gets a stale read.',
    disturbance: null,
    tally: { shown: 2, clusters: 2, finished: 2, same: 1 },
  });
});

test('a step that the instructor has made impossible is skipped', async () => {
  const steps = [
    { at: 500, do: 'crash', node: 'n3' },
    ...EXAMPLE.script.steps.slice(0, 4),
    { at: 4000, do: 'restart', node: 'n3' },
  ];
  const room = await VirtualClass.open({ ...EXAMPLE, script: { ...EXAMPLE.script, steps } }, 1);
  await room.playTo('run');
  await command(room, { kind: 'restart', node: 'n3' });
  await room.playTo('result');
  expect(room.wall.slide.content.rightChoice).toBe(1);
});

test('the lobby leaves no data behind', async () => {
  const room = await VirtualClass.open(EXAMPLE, 3);
  const student = room.at('n1');
  expect(await send(room, student, write('blue'))).toMatchObject({ ok: true });
  await room.playTo('result');
  expect(JSON.stringify(room.commands())).not.toContain('blue');
  expect(room.at('n1')).toBe(student);
});

test('an answer that depends on a comparison run is graded by it, and the run is shown first', async () => {
  const choices = ['ok', 'info', 'fail'].map((outcome) => ({
    run: 'quorum',
    ops: { at: 'A', kind: 'read' },
    last: { class: outcome },
  }));
  const room = await VirtualClass.open(
    { ...EXAMPLE, choices, expected: 2, runs: { quorum: { system: 'quorum' } } },
    1,
  );
  await room.playTo('predict');
  await room.vote(room.students[0], 2);
  await room.playTo('run', 'compare');
  expect(room.wall.slide.content.runs.map(({ label }) => label)).toEqual(['This class', 'quorum']);
  await room.playTo('result');
  expect(room.students[0].activity.result.isRight).toBe(true);
  expect(room.wall.slide.content.evidence).toMatchObject([{ run: 'quorum', who: 'n1', outcome: 'fail' }]);
  expect(room.students[0].question.by).toBeNull();
});

test('the evidence says how long a slow request took', async () => {
  const room = await VirtualClass.open('18-one-server-dies', 1);
  await room.playTo('result');
  expect(room.wall.slide.content.evidence.map(({ waited }) => waited && Math.round(waited / 1000))).toEqual([
    undefined,
    38,
  ]);
});

test('neither wall nor phone is told the answer before the result', async () => {
  const room = await VirtualClass.open(STAGED, 1);
  await room.playTo('predict');
  expect(room.teacher.notes.question.expected).toBe('Red');
  expect(JSON.stringify([room.wall.latest, room.students[0].latest])).not.toMatch(
    /still reads red|Nobody could tell|stale read/,
  );
});

test('a poll grades each student by their own cluster', async () => {
  const room = await VirtualClass.open({ form: { ...FORM, overflow: 'grow' } }, 6);
  const choices = ['red', 'blue'].map((is) => ({ text: is, when: { held: 'colour', is } }));
  await room.cue({ kind: 'ask', question: { text: 'Which?', choices } });
  const students = [room.at('n1', 1), room.at('n1', 2)];
  for (const [i, student] of students.entries()) {
    await room.vote(student, 0);
    await send(room, student, write(choices[i].text));
  }
  await room.pass(500);
  await room.cue({ kind: 'grade' });
  expect(students.map(({ question }) => question.isRight)).toEqual([true, false]);
});

test('a fault that stands when a question is asked counts', async () => {
  const room = await VirtualClass.open({ form: FORM }, 1);
  await command(room, CUT);
  await send(room, room.students[0], write('before'));
  await room.pass(500);
  await room.cue(numberOf({ ops: { phase: 'during', class: 'ok' } }));
  for (const value of ['red', 'green', 'blue']) await send(room, room.students[0], write(value));
  await room.pass(200);
  await room.cue({ kind: 'grade' });
  expect(room.wall.question.span.found).toBe(3);
});

test('a replica that lacks a key differs, and only what happened since the question counts', async () => {
  const room = await VirtualClass.open({ form: FORM }, 1);
  const found = [];
  for (const [key, seconds] of [
    ['first', 6],
    ['second', 2],
  ] as const) {
    await room.cue(numberOf({ divergence: true }));
    await command(room, CUT);
    await send(room, room.students[0], { ...write('red'), key });
    await room.pass(seconds * 1000);
    await command(room, { kind: 'heal', between: null });
    await room.pass(8000);
    await room.cue({ kind: 'grade' });
    found.push(room.wall.question.span.found);
  }
  // Replicas find each other within the next round of anti-entropy.
  expect(found[0]).toBeGreaterThanOrEqual(6);
  expect(found[1]).toBeGreaterThanOrEqual(2);
  expect(found[1]).toBeLessThan(6);
});

test('someone who leaves, joins and votes again is counted once', async () => {
  const room = await VirtualClass.open(EXAMPLE, 2);
  await room.playTo('predict');
  for (const student of room.students) await room.vote(student, 0);
  await room.settle(room.students[0].send('leave', {}));
  await room.vote(await room.join(), 1);
  await room.pass(300);
  expect(room.teacher.question).toMatchObject({ answered: { count: 2, of: 2 }, counts: [[1, 1, 0]] });
  await room.playTo('result');
  expect(room.wall.slide.content.votes).toEqual([{ counts: [1, 1, 0], right: 1, voters: 2 }]);
});

test('a vote is acknowledged only if it is stored, and the voter sees it first', async () => {
  const room = await VirtualClass.open(EXAMPLE, 2);
  await room.playTo('predict');
  const [early, late] = room.students;
  expect(await early.send('answer', { question: 1, choice: 2 })).toEqual({ ok: true });
  expect(early.question.mine).toBe(2);
  const [, answer] = await room.settle(
    Promise.all([room.cue({ kind: 'close' }), late.send('answer', { question: 1, choice: 0 })]),
  );
  expect(answer).toMatchObject({ ok: false, code: 'refused' });
});

test('with a goal, time runs freely and each cluster is graded by what it did', async () => {
  const { choices: _, expected: __, ...rest } = EXAMPLE;
  const goal = { ...rest, goal: { mishap: 'stale read' }, words: { ...EXAMPLE.words, choices: [] } };
  const room = await VirtualClass.open(goal, 6);
  await room.playTo('predict');
  await room.pass(5000);
  await room.playTo('run');
  expect(room.at('n2').activity).toMatchObject({ task: 'goal', allowsFreePlay: true, card: null });
  await send(room, room.at('n2'), write('green'));
  await room.pass(1000);
  await send(room, room.at('n1'), { kind: 'read', key: 'colour' });
  await room.until(() => room.wall.slide.content.goal.reached === 1, 5000);
  await room.playTo('result');
  expect([1, 2].map((cluster) => room.at('n1', cluster).activity.result.isRight)).toEqual([true, false]);
  expect(room.commands()[1].map(({ command }) => command['kind'])).toEqual(['operate', 'cut', 'heal']);
});
