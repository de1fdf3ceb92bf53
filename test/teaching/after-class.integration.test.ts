import { expect, test } from 'vitest';
import { gradebookCsv } from '#client/src/features/report/gradebook.ts';
import { momentsOf } from '#client/src/moments/key-moments.ts';
import { endingView } from '#server/classrooms/views/ending-view.ts';
import { gradebookOf } from '#server/classrooms/views/marks/gradebook.ts';
import { pastQuestions } from '#server/classrooms/views/past-questions.ts';
import { readRecording } from '#shared/recording/read.ts';
import { scenesFor } from '#shared/teaching/planning/captions.ts';
import { POLL, STAGED, write } from './example.ts';
import { newRef, VirtualClass } from './virtual-class.ts';

const entriesOf = (room: VirtualClass) =>
  readRecording(room.medium.recordings.get(room.classroom.act.clusters[0].id)).recording.entries;
const captionsOf = (room: VirtualClass, act: number) => room.classroom.stored.history.captionsOf(act);

test('a replay has the captions that the class has reached, also after another lesson and a crash', async () => {
  const room = await VirtualClass.open(STAGED, 3);
  await room.playTo('predict');
  expect(captionsOf(room, 1).scenes.map(({ caption }) => caption)).toEqual(['n2 writes red.']);
  await room.playTo('result');
  const entries = entriesOf(room);
  await room.press('restart');
  await room.restart('kill');
  expect(scenesFor(captionsOf(room, 1), entries)).toMatchObject([
    { until: 1500, outcome: null },
    { until: 3000, outcome: null },
    { until: 4000, caption: 'Both sides read.', outcome: 'n1 gets a stale read.' },
    { until: 6000, outcome: null },
  ]);
  expect(captionsOf(room, 1).requests[0]).toMatchObject({ node: 'n2', label: 'Paint it red' });
  expect(captionsOf(room, 2).scenes).toEqual([]);
});

test('a replay claims no outcome after a stray request', async () => {
  const room = await VirtualClass.open(STAGED, 3);
  await room.playTo('run');
  await room.settle(room.at('n1').send('operate', { ref: newRef(), request: write('blue') }));
  await room.playTo('result');
  const scenes = scenesFor(captionsOf(room, 1), entriesOf(room));
  expect(scenes[2]).toMatchObject({ caption: 'Both sides read.', outcome: null });
});

test('the moments of a replay have the teacher’s changes of pace, and not the lesson’s', async () => {
  const room = await VirtualClass.open('01-who-may-write', 1);
  await room.playTo('result');
  const command = { kind: 'pace', perMille: 500 };
  await room.settle(room.teacher.send('everywhere', { ref: newRef(), command }));
  const paces = entriesOf(room).filter(({ command }) => command.kind === 'pace');
  expect(paces.length).toBeGreaterThan(1);
  expect(momentsOf(paces)).toHaveLength(1);
});

test('the gradebook has a row per student and a column per graded question', async () => {
  const room = await VirtualClass.open(STAGED, 3);
  const [first, second] = room.students;
  await room.playTo('predict');
  await room.vote(first, 1);
  await room.vote(second, 0);
  expect(gradebookOf(room.classroom.stored).questions).toEqual([]);
  await room.press('vote-again');
  await room.vote(second, 1);
  await room.playTo('result');
  await room.cue({ kind: 'ask', question: POLL });
  await room.vote(first, 0);
  await room.cue({ kind: 'close' });
  await room.cue({ kind: 'dismiss' });
  await room.playTo('apply', 'question');
  await room.vote(first, 1);
  await room.playTo('summary');
  const lines = gradebookCsv(gradebookOf(room.classroom.stored)).slice(1).replaceAll('"', '').split('\r\n');
  expect(lines[0].split(',').slice(0, -2).join()).toBe(
    'Student,Questions,Answered,Right at first,Right in the end,' +
      'Question 1 (Reads during a partition): What does n1 read?,' +
      'Question 3 (Reads during a partition): And a cache?',
  );
  expect(lines).toEqual([
    expect.stringMatching(/,Here: 2026-\d\d-\d\d \d\d:\d\d,Total$/),
    'Student 1,2,2,1,1,1,0,1,1',
    'Student 2,2,1,0,1,1,,1,1',
    'Student 3,2,0,0,0,,,1,0',
    '',
  ]);
});

test('only the last attempt at a restarted lesson counts, in the gradebook as on the wall', async () => {
  const room = await VirtualClass.open(STAGED, 1);
  const [student] = room.students;
  const { stored } = room.classroom;
  await room.settle(stored.marking.correct({ predictions: 'right' }));
  const attempt = async (choice: number): Promise<void> => {
    await room.playTo('predict');
    await room.vote(student, choice);
    await room.playTo('result');
  };
  const csv = () => gradebookCsv(gradebookOf(stored)).replaceAll('"', '').split('\r\n');
  await attempt(0);
  await room.press('restart');
  expect(csv()[1]).toBe('Student 1,1,1,0,0,0,1,0');
  await attempt(1);
  const [head, row] = csv();
  expect(row).toBe('Student 1,1,1,1,1,0,1,1,1');
  expect(head).toMatch(/Question 1 \([^)]*, earlier attempt, not counted\).*Question 2 \([^,)]*\)/);
  expect(endingView(stored, true).podium).toEqual([{ right: 1, names: ['Student 1'] }]);
  const own = pastQuestions(stored, { is: 'student', person: student.person });
  expect(own.map(({ isSuperseded }) => isSuperseded)).toEqual([true, undefined]);
});
