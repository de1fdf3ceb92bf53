import { describe, expect, test } from 'vitest';
import { endingView } from '#server/classrooms/views/ending-view.ts';
import { gradebookOf } from '#server/classrooms/views/marks/gradebook.ts';
import { marksTable } from '#server/classrooms/views/marks/marks-table.ts';
import { BUILT_IN, releasedLesson } from '../lessons/support.ts';
import { sweepRow } from '../support/sweep.ts';
import { EXAMPLE, POLL, STAGED, write } from './example.ts';
import { newRef, Screen, VirtualClass } from './virtual-class.ts';

/** Choices of the example lesson's prediction and of its closing question. */
const [WRONG, RIGHT, APPLY_RIGHT] = [0, 1, 0];
const LESSON = `lesson ${STAGED.id} ${STAGED.words.title}`;

async function join(room: VirtualClass, name: string, studentId: string, confirms = true): Promise<Screen> {
  const student = new Screen('student').connect(room.classroom);
  student.obeys = true;
  await room.settle(student.send('join', { ref: newRef(), name, studentId }));
  if (confirms) await student.send('confirm', {});
  return student;
}

async function adaPredicts(confirms = true) {
  const room = await VirtualClass.open(STAGED);
  const ada = await join(room, 'Ada', 'ada', confirms);
  await room.playTo('predict');
  await room.vote(ada, RIGHT);
  return { room, ada };
}

/** Each row as its name, and 1, 0 or a dot for each column. */
const rowsOf = (room: VirtualClass): string[] =>
  gradebookOf(room.classroom.stored).students.map(
    ({ name, marks }) =>
      `${name} ${marks.map((mark) => (mark === null ? '.' : Number(mark.final))).join('')}`,
  );

/** A student's share of the points, or 'check' if a later device has cost them one. Predictions need a right answer. */
function scoreFor({ classroom: { stored } }: VirtualClass, id: string, counts = 'last', parts?: string[]) {
  const { rows, columns } = marksTable(
    stored,
    { ...stored.marking.current, counts, predictions: 'right' },
    { parts },
  );
  const { total, lowered } = rows.find(({ person }) => stored.roster.studentIdOf(person) === id);
  return lowered.length > 0 ? 'check' : total / columns.filter(({ isCounted }) => isCounted).length;
}

async function depart(
  room: VirtualClass,
  student: Screen,
  how = 'leave',
  options: object = { keepMarks: true },
) {
  const { node } = room.classroom.stored.roster.placeOf(student.person);
  if (how === 'time-out') {
    student.disconnect();
    await room.pass(31_000);
  } else if (how === 'leave') await room.settle(student.send('leave', options));
  else await room.settle(room.teacher.send('people', { kind: how, node }));
}

describe('when a seat goes', () => {
  test.each(
    ['leave', 'remove', 'block', 'time-out'].flatMap((how, row) =>
      sweepRow(['predict', 'result'], row).map((section) => [how, section]),
    ),
  )('%s at "%s" frees it, and the mark outlasts a crash and a new device', async (how, section) => {
    const { room, ada } = await adaPredicts(how !== 'time-out');
    await room.playTo(section);
    await depart(room, ada, how);
    expect(room.classroom.stored.roster).toMatchObject({ size: 0, blocked: how === 'block' ? 1 : 0 });
    await room.playTo('result');
    await room.restart('kill');
    const laptop = await join(room, 'Ada', 'ADA');
    expect(room.pastQuestions(laptop)).toMatchObject([{ mine: [null], isRight: null }]);
    await room.playTo('apply', 'question');
    await room.vote(laptop, APPLY_RIGHT);
    await room.playTo('summary');
    await room.press('free-play');
    expect(rowsOf(room)).toEqual(['Ada 11']);
    expect(room.errors).toEqual([]);
  });

  test('leaving without keepMarks erases', async () => {
    const { room, ada } = await adaPredicts();
    await depart(room, ada, 'leave', {});
    await room.playTo('result');
    expect(rowsOf(room)).toEqual([]);
    expect(JSON.stringify(room.classroom.stored.questions.current)).not.toContain('"p1"');
  });

  test('someone who answered nothing leaves no row, and someone who votes again is tallied once', async () => {
    const { room, ada } = await adaPredicts();
    await depart(room, await join(room, 'Ben', 'ben'));
    await depart(room, ada);
    await room.press('vote-again');
    await room.vote(await join(room, 'Ada', 'ada'), RIGHT);
    await room.playTo('result');
    expect(room.wall.slide.content.votes.at(-1)).toMatchObject({ voters: 1 });
    expect(gradebookOf(room.classroom.stored).students).toMatchObject([
      { name: 'Ada', studentId: 'ada', marks: [{ first: true, final: true }], tookPart: [LESSON] },
    ]);
  });

  test('a dead phone that still has its seat shares a row with the laptop', async () => {
    const { room, ada } = await adaPredicts();
    ada.disconnect();
    await join(room, 'Ada', 'ada');
    await room.playTo('result');
    expect(rowsOf(room)).toEqual(['Ada 1']);
  });

  test('typing her name and ID neither lowers her marks unseen nor erases them', async () => {
    const { room, ada } = await adaPredicts();
    await room.playTo('result');
    await depart(room, ada);
    const other = await join(room, 'Ada', 'ada');
    await room.press('restart');
    await room.playTo('predict');
    await room.vote(other, WRONG);
    await room.playTo('result');
    expect(rowsOf(room)).toEqual(['Ada 10']);
    expect([scoreFor(room, 'ada'), scoreFor(room, 'ada', 'any')]).toEqual(['check', 1]);
    expect(endingView(room.classroom.stored, true).podium).toEqual([]);
    await depart(room, other, 'leave', {});
    expect(scoreFor(room, 'ada')).toBe(1);
  });
});

describe('in a repeated lesson', () => {
  test('marks from an earlier release stay, and a question that the lesson has gained since counts by itself', async () => {
    const earlier = releasedLesson('05-both-said-yes');
    const room = await VirtualClass.open(earlier);
    const { students } = room;
    students.push(await join(room, 'Ada', 'ada'), await join(room, 'Ben', 'ben'));
    await room.playTo('predict');
    for (const student of students) await room.vote(student, earlier.expected);
    await room.restart('kill');
    await room.playTo('apply', 'question');
    for (const student of students) await room.vote(student, earlier.apply.expected);
    await room.playTo('summary');
    await room.give(earlier.id);
    await room.playTo('predict');
    await room.vote(students[1], WRONG);
    await room.playTo('summary');
    expect(rowsOf(room)).toEqual(['Ada 11.', 'Ben 110']);
  });

  test('an exercise that is inserted before another with the same caption does not take its marks', async () => {
    const lesson = BUILT_IN.find(({ id }) => id === '36-could-one-copy');
    const at = lesson.slides.findIndex(({ kind }) => kind === 'exercise');
    const [first, reveal] = lesson.slides.slice(at);
    const words = {
      ...lesson.words.slides,
      twin: lesson.words.slides[first.id],
      twins: lesson.words.slides[reveal.id],
    };
    const edited = {
      ...lesson,
      slides: lesson.slides.toSpliced(at, 0, { ...first, id: 'twin' }, { ...reveal, id: 'twins' }),
      words: { ...lesson.words, slides: words },
    };
    const room = await VirtualClass.open(lesson, 2);
    const answerNext = async (student: Screen) => {
      await room.pass(500);
      for (let presses = 0; student.question?.is !== 'open' || !student.activity.exercise; presses++) {
        expect(presses).toBeLessThan(20);
        await room.press('next');
        await room.pass(500);
      }
      await room.vote(student, 0);
      await room.press('next');
    };
    await answerNext(room.students[0]);
    expect(await room.give(edited)).toMatchObject({ ok: true });
    await answerNext(room.students[1]);
    await answerNext(room.students[1]);
    const { questions, students } = gradebookOf(room.classroom.stored);
    expect(questions.map(({ isSuperseded = false }) => isSuperseded)).toEqual([true, false, false]);
    expect(students[0].marks.map((mark) => mark?.carriedFrom ?? (mark && 'own'))).toEqual(['own', null, 1]);
  });

  test('each student’s own last answer counts, also to a question that is not reached again', async () => {
    const { room, ada } = await adaPredicts();
    const ben = await join(room, 'Ben', 'ben');
    await room.vote(ben, RIGHT);
    await room.playTo('apply', 'question');
    for (const student of [ada, ben]) await room.vote(student, APPLY_RIGHT);
    await room.playTo('summary');
    ada.disconnect();
    await room.press('restart');
    await room.playTo('predict');
    await room.vote(ben, WRONG);
    await room.playTo('result');
    expect([scoreFor(room, 'ada'), scoreFor(room, 'ben')]).toEqual([1, 0.5]);
    expect(endingView(room.classroom.stored, true).podium).toEqual([
      { right: 2, names: ['Ada'] },
      { right: 1, names: ['Ben'] },
    ]);
    expect([ada, ben].map((student) => room.pastQuestions(student)[0].isSuperseded)).toEqual([
      undefined,
      true,
    ]);
  });

  test('a goal stays reached, also by somebody who has left', async () => {
    const { choices: _, expected: __, ...rest } = EXAMPLE;
    const room = await VirtualClass.open(
      { ...rest, goal: { mishap: 'stale read' }, words: { ...EXAMPLE.words, choices: [] } },
      4,
    );
    await room.playTo('predict');
    await room.pass(5000);
    await room.playTo('run');
    await room.settle(room.at('n2').send('operate', { ref: newRef(), request: write('green') }));
    await room.pass(1000);
    await room.settle(
      room.at('n1').send('operate', { ref: newRef(), request: { kind: 'read', key: 'colour' } }),
    );
    await room.until(() => room.wall.slide.content.goal.reached === 1, 5000);
    await depart(room, room.students[0]);
    await room.playTo('result');
    await room.press('restart');
    await room.playTo('result');
    expect(rowsOf(room)).toEqual(['Student 1 11', 'Student 2 11', 'Student 3 11', 'Student 4 00']);
  });
});

test('a poll that somebody answered counts only under “Any answer”, for the whole class', async () => {
  const { room } = await adaPredicts();
  const ben = await join(room, 'Ben', 'ben');
  await room.playTo('result');
  await room.cue({ kind: 'ask', question: POLL });
  await room.cue({ kind: 'ask', question: POLL });
  await room.vote(ben, 1);
  await room.cue({ kind: 'reveal' });
  const scores = (counts: string, parts?: string[]) =>
    ['ada', 'ben'].map((id) => scoreFor(room, id, counts, parts));
  expect(scores('last')).toEqual([1, 0]);
  expect(scores('any')).toEqual([0.5, 0.5]);
  expect(scores('any', [LESSON])).toEqual([1, 0]);
});
