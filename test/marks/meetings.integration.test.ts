import { describe, expect, test } from 'vitest';
import { parseClassroomFile, serializeClassroomFile } from '#server/classrooms/state/file-format.ts';
import { progressOf } from '#server/classrooms/views/class-progress.ts';
import { gradebookOf } from '#server/classrooms/views/marks/gradebook.ts';
import { marksOf } from '#server/classrooms/views/marks/table-view.ts';
import { continuationOf, skippedParts } from '#shared/plans/continuation.ts';
import { PaintingClass } from '../canvas/painting-class.ts';
import { overviewIn } from '../support/overview.ts';
import { POLL, STAGED } from '../teaching/example.ts';
import { newRef, VirtualClass } from '../teaching/virtual-class.ts';
import { GOAL_LESSON } from './lessons.ts';

const FREE_PLAY = { kind: 'act', forms: [{ system: 'single-copy', nodes: 3 }], overflow: 'share' };
const FINISH = { kind: 'saved-notice', shown: true };

const meetingsOf = ({ medium, classroom: { id } }: VirtualClass) =>
  parseClassroomFile(medium.sides.get(id), id).meetings;

async function answerPoll(room: VirtualClass, student = room.students[0]): Promise<void> {
  await room.cue({ kind: 'ask', question: POLL });
  expect(await room.vote(student, 0)).toEqual({ ok: true });
  await room.pass(100);
}

test('a meeting begins with the first answer, and ends after three hours without one', async () => {
  const room = await VirtualClass.open(STAGED, 3);
  expect(await room.settle(room.students[0].send('answer', { question: 1, choice: 0 }))).toMatchObject({
    ok: false,
  });
  expect(meetingsOf(room)).toEqual([]);
  room.students[2].disconnect();
  await answerPoll(room);
  for (const hours of [2.9, 2.9]) {
    room.hoursLater += hours;
    await answerPoll(room);
  }
  expect(meetingsOf(room)).toMatchObject([{ acts: [1], people: ['p1', 'p2', 'p3'] }]);
  room.hoursLater += 3.01;
  await answerPoll(room);
  expect(meetingsOf(room).map(({ people }) => people)).toEqual([
    ['p1', 'p2', 'p3'],
    ['p1', 'p2'],
  ]);
});

test('a goal that is graded a week later leaves the first day to those who were there, also in the routes’ days', async () => {
  const room = await VirtualClass.open(STAGED, 4);
  const [ann, ben, cem, dot] = room.students;
  await room.later(7 * 24);
  for (const student of [ann, ben, cem]) await room.comeBack(student);
  await room.give(GOAL_LESSON);
  await room.playTo('run');
  await room.later(7 * 24);
  for (const student of [ann, dot]) await room.comeBack(student);
  await room.join('Eve');
  await room.playTo('result');

  const { stored } = room.classroom;
  const { students } = gradebookOf(stored);
  expect(students.map(({ marks, tookPart = [] }) => [marks[0] !== null, tookPart.length])).toEqual(
    [1, 1, 1, 0, 0].map((wasThere) => [wasThere === 1, wasThere]),
  );
  // The wall showed the rest of the lesson on the second day, when nobody answered or played.
  expect((await overviewIn(stored)).meetings).toMatchObject([{ students: 3 }, { students: 0 }]);
});

test('a goal that is closed after a later meeting has begun stays in the meeting in which it was played', async () => {
  const room = await VirtualClass.open(GOAL_LESSON, 3);
  const [ann] = room.students;
  await room.playTo('run');
  await room.later(7 * 24);
  await room.comeBack(ann);
  await room.join('Eve');
  await answerPoll(room, ann);
  await room.cue({ kind: 'dismiss' });
  await room.playTo('result');

  const { columns, rows } = marksOf(room.classroom.stored);
  expect(columns.map(({ kind, meeting }) => [kind, meeting])).toEqual([
    ['goal', 0],
    ['own', 1],
  ]);
  expect(rows.map(({ cells, attendance }) => [cells[0] !== '.', attendance])).toEqual([
    [true, '11'],
    [true, '10'],
    [true, '10'],
    [false, '01'],
  ]);
});

test('a goal of release 1.1.0 keeps its marks, and gives none to those who come after the upgrade', async () => {
  const room = await VirtualClass.open(GOAL_LESSON, 4);
  const { id } = room.classroom;
  await room.playTo('result');
  await room.later(0);
  const { meetings: _, ...file } = JSON.parse(
    serializeClassroomFile(parseClassroomFile(room.medium.sides.get(id), id)),
  );
  Object.assign(file.people[1], { missedGoals: [0] });
  Object.assign(file.people[2], { absent: true, awaySince: 0 });
  file.asked[0].gradedAt = room.clock.wall();
  room.medium.sides.set(id, `${JSON.stringify(file)}\n`);
  room.hoursLater += 7 * 24;
  await room.restart('kill');
  const hasMarks = () => gradebookOf(room.classroom.stored).students.map(({ marks }) => marks[0] !== null);
  expect(hasMarks()).toEqual([true, false, false, true]);

  for (const student of room.students) await room.comeBack(student);
  await answerPoll(room, await room.join('Eve'));
  await room.restart('kill');
  expect(hasMarks()).toEqual([true, false, false, true, false]);
});

test('an erased student’s attendance leaves the file', async () => {
  const room = await VirtualClass.open(GOAL_LESSON, 2);
  await room.playTo('result');
  await room.settle(room.students[1].send('leave', {}));
  await room.restart('kill');
  expect(JSON.stringify(meetingsOf(room))).toMatch(/"p1".*"p1"/);
  expect(room.medium.sides.get(room.classroom.id)).not.toContain('"p2"');
});

test('Continue stays in meeting 2 after free play and a replayed round, but a slip does not move it', async () => {
  const painting = await PaintingClass.inPartition('etcd');
  const { room } = painting;
  const playRound = async () => {
    await painting.paintOnBothSides(1);
    await painting.healAndReveal();
  };
  const next = () => {
    const progress = progressOf(room.classroom.stored);
    const { starts, plan } = continuationOf(progress);
    return [starts?.id, plan?.id, skippedParts(progress).length];
  };
  await playRound();
  await room.cue({ kind: 'ready-setup', setup: 'shop' });
  await room.give('01-who-may-write');
  expect(next()).toEqual([undefined, 'class-1', 0]);

  await room.cue({ kind: 'ready-setup', setup: 'reads', lobby: true });
  expect(await room.cue({ kind: 'round', act: 4, round: 1, move: 'warm-up' })).toEqual({ ok: true });
  await room.cue(FREE_PLAY);
  expect(next()).toEqual(['live-reads', 'class-2', 2]);

  await room.cue({ kind: 'ready-setup', setup: 'split-brain' });
  await room.pass(1000);
  await painting.command({ kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false });
  await playRound();
  expect(next()).toEqual(['live-reads', 'class-2', 2]);
});

describe('after Finish for today', () => {
  const attendanceIn = ({ classroom }: VirtualClass) =>
    marksOf(classroom.stored).rows.map(({ attendance }) => attendance);

  /** Cy was in the first meeting, and missed the second, which the teacher has just finished. */
  async function finishedWithoutCy(beforeFinishing = async (_room: VirtualClass) => {}) {
    const room = await VirtualClass.open({ form: { system: 'last-write-wins', nodes: 3 } }, 3);
    const [ann, ben, cy] = room.students;
    await answerPoll(room);
    await room.cue({ kind: 'dismiss' });
    await room.later(7 * 24);
    for (const student of [ann, ben]) await room.comeBack(student);
    await answerPoll(room);
    await beforeFinishing(room);
    await room.cue(FINISH);
    expect(attendanceIn(room)).toEqual(['11', '11', '10']);
    return { room, ann, ben, cy };
  }

  async function write(room: VirtualClass, student): Promise<void> {
    const request = { kind: 'write', key: 'x', value: 'blue' };
    expect(await room.settle(student.send('operate', { ref: newRef(), request }))).toMatchObject({
      ok: true,
    });
    await room.pass(100);
  }

  test.each([0, 1, 30])('nothing that a student does %d hours later counts', async (hours) => {
    const { room, cy } = await finishedWithoutCy(async (open) => {
      await open.cue({ kind: 'ask', question: { ...POLL, text: 'For next week?' } });
    });
    room.hoursLater += hours;
    for (const isRestarted of [false, true]) {
      if (isRestarted) {
        await room.restart('kill');
        await room.cue({ kind: 'motion', skipped: true });
        room.teacher.disconnect();
      }
      await room.comeBack(cy);
      expect(cy.latest.part.isFinishedForToday).toBe(true);
      await write(room, cy);
      expect(await room.vote(cy, 0)).toMatchObject({ ok: false, reason: 'finished-for-today' });
      expect(attendanceIn(room)).toEqual(['11', '11', '10']);
    }
  });

  test('a stroke in an unfinished round counts neither that day nor the next', async () => {
    const painting = await PaintingClass.inPartition('etcd');
    await painting.paintOnBothSides(1);
    await painting.room.cue(FINISH);
    const before = marksOf(painting.room.classroom.stored);
    painting.room.hoursLater += 24;
    await painting.paintOnBothSides(1);
    expect(marksOf(painting.room.classroom.stored)).toEqual(before);
  });

  test('a teacher who teaches on continues the meeting, with those who have come since', async () => {
    const { room, cy } = await finishedWithoutCy();
    await room.comeBack(cy);
    await room.cue({ ...FINISH, shown: false });
    expect(attendanceIn(room)).toEqual(['11', '11', '11']);
  });

  test('a visit from home shortly before the next meeting does not count for it', async () => {
    const { room, ann, cy } = await finishedWithoutCy();
    await room.later(7 * 24);
    await room.comeBack(cy);
    cy.disconnect();
    await room.pass(600_000);
    await room.later(1);
    await room.comeBack(ann);
    await answerPoll(room);
    expect(attendanceIn(room)).toEqual(['111', '110', '100']);
  });

  test('opening the console is enough to continue a vote that was left open', async () => {
    const { room, ben } = await finishedWithoutCy(async (open) => {
      await open.cue({ kind: 'ask', question: { ...POLL, text: 'For next week?' } });
    });
    await room.later(7 * 24);
    await room.comeBack(ben);
    expect(await room.vote(ben, 0)).toEqual({ ok: true });
    await room.pass(100);
    expect(attendanceIn(room)).toEqual(['110', '111', '100']);
  });
});
