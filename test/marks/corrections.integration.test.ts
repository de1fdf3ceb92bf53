import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { gradebookCsv } from '#client/src/features/report/gradebook.ts';
import { parseClassroomFile, serializeClassroomFile } from '#server/classrooms/state/file-format.ts';
import { gradebookOf, studentRecordsOf } from '#server/classrooms/views/marks/gradebook.ts';
import { ownMarksOf, rowDetailsOf } from '#server/classrooms/views/marks/row-views.ts';
import { marksOf } from '#server/classrooms/views/marks/table-view.ts';
import { endingView } from '#server/classrooms/views/ending-view.ts';
import { pastQuestions } from '#server/classrooms/views/past-questions.ts';
import { MarksTable } from '#shared/wire/marks.ts';
import { overviewIn } from '../support/overview.ts';
import { STAGED } from '../teaching/example.ts';
import { VirtualClass, type Screen } from '../teaching/virtual-class.ts';
import { GOAL_LESSON } from './lessons.ts';

const FREE_PLAY = { form: { system: 'single-copy', nodes: 5 } };
const POLL = { text: 'Which?', choices: ['A', 'B', 'C'].map((text) => ({ text })), explains: 'It is B.' };

const tableOf = (room: VirtualClass) => v.parse(MarksTable, marksOf(room.classroom.stored));
const correct = (room: VirtualClass, patch) => room.settle(room.classroom.stored.marking.correct(patch));
const ownOf = (room: VirtualClass, { person }: Screen) => ownMarksOf(room.classroom.stored, person);

/** Each row as its name, its cells, its total, and what there is to check. */
function rowsOf(room: VirtualClass): string[] {
  const { rows, outOf } = tableOf(room);
  return rows.map(({ name, cells, total, checks }) =>
    [name, cells, `${total}/${outOf}`, ...checks].join(' '),
  );
}

/** Asks a poll whose key is B. Each vote has a choice, or null, for each of the class's first students. */
async function ask(room: VirtualClass, votes: (number | null)[][], end = 'reveal'): Promise<void> {
  await room.cue({ kind: 'ask', question: POLL, key: 1 });
  for (const [round, choices] of votes.entries()) {
    if (round > 0) for (const kind of ['close', 'again']) await room.cue({ kind });
    for (const [i, choice] of choices.entries())
      if (choice !== null) await room.vote(room.students[i], choice);
  }
  await room.cue({ kind: end });
}

async function onNewPhone(room: VirtualClass, student: Screen, name: string, id?: string): Promise<Screen> {
  student.disconnect();
  await room.pass(1000);
  return room.join(name, id, true);
}

/** Restarts the class from its file as release 1.2.0 would have written it. */
async function asReleased(room: VirtualClass): Promise<void> {
  const { id } = room.classroom;
  await room.later(0);
  const { marking: _, ...file } = JSON.parse(
    serializeClassroomFile(parseClassroomFile(room.medium.sides.get(id), id)),
  );
  for (const asked of file.asked) delete asked.firstAttempt;
  room.medium.sides.set(id, `${JSON.stringify(file)}\n`);
  await room.restart('kill');
}

test('a pre-test and a post-test keep their own marks, also in a stored class', async () => {
  const titled = (title: string) => ({ ...STAGED, words: { ...STAGED.words, title } });
  const room = await VirtualClass.open(titled('Pre-test'), 3);
  await correct(room, { predictions: 'right' });
  const predict = async (choices: number[]) => {
    await room.playTo('predict');
    for (const [i, choice] of choices.entries()) await room.vote(room.students[i], choice);
    await room.playTo('result');
  };
  await predict([0, 1, 1]);
  await room.give(titled('Post-test'));
  await predict([1, 0]);
  expect(rowsOf(room)).toEqual(['Student 1 -+ 1/2', 'Student 2 +- 1/2', 'Student 3 +. 1/2']);

  await room.give(titled('Post-test'));
  await predict([0]);
  const repeated = ['Student 1 -+- 0/2', 'Student 2 +-- 1/2', 'Student 3 +.. 1/2'];
  expect(rowsOf(room)).toEqual(repeated);
  await asReleased(room);
  expect(rowsOf(room)).toEqual(repeated);
  await correct(room, { questions: { 2: { isCounted: true } } });
  expect(rowsOf(room)).toEqual(['Student 1 -+- 1/3', 'Student 2 +-. 1/3', 'Student 3 +.. 1/3']);
});

describe('the teacher', () => {
  test('chooses the vote that earns a point, for the class and for one question', async () => {
    const room = await VirtualClass.open(FREE_PLAY, 3);
    await ask(room, [
      [1, 0, null],
      [0, 1, 1],
    ]);
    const totals = () => tableOf(room).rows.map(({ total }) => total);
    expect(totals()).toEqual([0, 1, 1]);
    await correct(room, { counts: 'first' });
    expect(totals()).toEqual([1, 0, 1]);
    expect(gradebookOf(room.classroom.stored).students[0].marks).toEqual([
      { first: true, final: false, hasPoint: true },
    ]);
    await correct(room, { questions: { 1: { vote: 'last' } } });
    expect(totals()).toEqual([0, 1, 1]);
    await correct(room, { counts: 'any' });
    expect(totals()).toEqual([1, 1, 1]);
  });

  test('changes a key in every view, through a crash, and undoes it', async () => {
    const room = await VirtualClass.open(FREE_PLAY, 3);
    await ask(room, [[0, 0, 1]]);
    const { questions } = room.classroom.stored;
    const [before, votes] = [tableOf(room), questions.current];
    await correct(room, { questions: { 1: { right: [0] } } });
    expect(questions.current).toBe(votes);
    await room.restart('kill');

    expect(rowsOf(room)).toEqual(['Student 1 + 1/1', 'Student 2 + 1/1', 'Student 3 - 0/1']);
    expect(tableOf(room).columns[0]).toMatchObject({
      keyChange: { gained: 2, lost: 1 },
      choices: [
        { text: 'A', last: 2, isRight: true, isKey: false },
        { text: 'B', last: 1, isRight: false, isKey: true },
        { text: 'C', last: 0, isRight: false, isKey: false },
      ],
    });
    const [ana] = room.students;
    expect(room.pastQuestions(ana)).toMatchObject([{ isRight: true, right: [1, 0, 0], why: null }]);
    expect(gradebookCsv(gradebookOf(room.classroom.stored))).toContain('Question 1 (corrected): Which?');
    expect(ownOf(room, ana)).toMatchObject({ total: 1, answers: [{ right: ['A'], corrected: ['right'] }] });
    expect(overviewIn(room.classroom.stored).scores).toMatchObject([{ answered: 3, right: 2 }]);
    await correct(room, { questions: { 1: null } });
    expect(tableOf(room)).toEqual(before);
  });

  test('counts a question that was left early, whose key students cannot learn before that', async () => {
    const room = await VirtualClass.open(FREE_PLAY, 2);
    const [ana] = room.students;
    await ask(room, [[1, 0]], 'dismiss');
    expect(tableOf(room).columns).toMatchObject([{ isCounted: false, exclusion: 'not-shown' }]);
    expect(ownOf(room, ana).answers).toEqual([]);
    await correct(room, { counts: 'any' });
    expect(ownOf(room, ana)).toMatchObject({ total: 1, answers: [{ cell: 'o', right: [] }] });
    expect(room.pastQuestions(ana)).toMatchObject([{ isRight: null, right: [0, 0, 0] }]);

    await correct(room, { counts: null, questions: { 1: { isCounted: true } } });
    expect(rowsOf(room)).toEqual(['Student 1 + 1/1', 'Student 2 - 0/1']);
    expect(room.pastQuestions(ana)).toMatchObject([{ isRight: true, right: [0, 1, 0] }]);
  });

  test('is refused with the cause, and then nothing has changed', async () => {
    const room = await VirtualClass.open(FREE_PLAY, 2);
    await ask(room, [[1, 0]]);
    await room.cue({ kind: 'ask', question: POLL });
    await room.vote(room.students[0], 0);
    await room.cue({ kind: 'ask', question: POLL });
    const before = tableOf(room);
    const refusals: [object, RegExp][] = [
      [{ questions: { 9: { isCounted: false } } }, /questions\.9: there is no such question/],
      [{ questions: { 3: { isCounted: false } } }, /questions\.3: its vote is still open/],
      [{ questions: { 2: { isCounted: true } } }, /questions\.2: its right answer is not known/],
      [{ questions: { 1: { right: [3] } } }, /questions\.1\.right: 3 is not an answer/],
      [{ questions: { 1: { right: [0.5] } } }, /questions\.1\.right: 0\.5 is not an answer/],
      [{ questions: { 1: { right: [0], within: 1 } } }, /questions\.1\.within: only a number/],
      [{ given: { p7: { questions: { 1: {} } } } }, /given\.p7: the class has no student p7/],
      [{ given: { p1: { questions: { 9: {} } } } }, /given\.p1\.questions\.9: there is no such question/],
      [{ rows: { p1: 'p7' } }, /rows\.p1: the class has no student p7/],
      [{ rows: { p1: 'p2', p2: 'p1' } }, /rows\.p1: p2 is already combined/],
    ];
    for (const [patch, cause] of refusals) {
      const refused = room.classroom.stored.marking.correct({ counts: 'first', ...patch });
      await expect(refused).rejects.toThrow(cause);
    }
    expect(tableOf(room)).toEqual(before);
  });

  test('combines two rows, which erasing one of them undoes', async () => {
    const room = await VirtualClass.open(FREE_PLAY, 2);
    await ask(room, [[1, null]]);
    await ask(room, [[null, 1]]);
    await correct(room, { rows: { p1: 'p2' } });
    expect(rowsOf(room)).toEqual(['Student 2 ++ 2/2']);
    expect(room.classroom.stored.headcount).toBe(1);
    await room.settle(room.students[1].send('leave', {}));
    expect(rowsOf(room)).toEqual(['Student 1 + 1/1']);
    expect(room.classroom.stored.marking.current.rows).toEqual({});
  });
});

describe('a prediction', () => {
  test('earns its point for any answer in a new class, unlike the closing question, and not in a stored class', async () => {
    const room = await VirtualClass.open(STAGED, 3);
    const [wrong, right] = room.students;
    await room.playTo('predict');
    await room.vote(wrong, 0);
    await room.vote(right, 1);
    await room.playTo('result');
    expect(wrong.question).toMatchObject({ isRight: false, pointFor: 'any' });
    await room.playTo('apply', 'question');
    await room.vote(wrong, 1);
    await room.vote(right, 0);
    await room.playTo('summary');
    expect(rowsOf(room)).toEqual(['Student 1 -- 1/2', 'Student 2 ++ 2/2', 'Student 3 .. 0/2']);

    const forRightAnswers = ['Student 1 -- 0/2', 'Student 2 ++ 2/2', 'Student 3 .. 0/2'];
    await correct(room, { predictions: 'right' });
    expect(rowsOf(room)).toEqual(forRightAnswers);
    await correct(room, { predictions: 'any' });
    await asReleased(room);
    expect(rowsOf(room)).toEqual(forRightAnswers);
  });

  test('that is corrected changes the lesson’s result slide, the phones and what the class has learned', async () => {
    const room = await VirtualClass.open(STAGED, 2);
    await room.playTo('predict');
    for (const student of room.students) await room.vote(student, 0);
    await room.playTo('result');
    const before = room.wall.slide.content;
    await correct(room, { questions: { 1: { right: [0, 2] } } });
    await room.pass(1500);
    const [headline] = STAGED.words.choices;
    expect(room.wall.slide.content).toMatchObject({
      headline,
      explanation: '',
      rightChoices: [0, 2],
      votes: [{ right: 2 }],
    });
    expect(room.students[0].activity.result).toMatchObject({ headline, isRight: true });
    expect(endingView(room.classroom.stored, false).lessons).toMatchObject([
      { answer: headline, prediction: [{ right: 2 }] },
    ]);
    await correct(room, { questions: { 1: null } });
    await room.pass(1500);
    expect(room.wall.slide.content).toEqual(before);
  });
});

describe('a number', () => {
  async function askNumber(answers: number[]): Promise<VirtualClass> {
    const room = await VirtualClass.open(FREE_PLAY, answers.length);
    await room.cue({
      kind: 'ask',
      question: { text: 'How long?', number: { min: 0, max: 300, within: 10 } },
      key: 15,
    });
    for (const [i, answer] of answers.entries()) await room.vote(room.students[i], answer);
    await room.pass(1500);
    return room;
  }

  test('has a bar for each live vote on the console, and nowhere else', async () => {
    const room = await askNumber([3, 3, 7]);
    expect(room.teacher.question).toMatchObject({ choices: ['3', '7'], counts: [[2, 1]] });
    for (const { question } of [room.wall, room.students[0]]) expect(question.choices[0]).toBe('0–50');
    await room.cue({ kind: 'close' });
    expect(room.pastQuestions(room.students[0])[0].choices[0]).toBe('0–50');
  });

  test('is corrected to one that nobody gave, in every view and when it is asked again', async () => {
    const room = await askNumber([145, 150, 300]);
    await room.cue({ kind: 'reveal' });
    await correct(room, { questions: { 1: { right: [148], within: 10 } } });
    await room.restart('kill');
    expect(rowsOf(room)).toEqual(['Student 1 + 1/1', 'Student 2 + 1/1', 'Student 3 - 0/1']);
    const chart = { choices: ['138–158', '300'], right: [1, 0] };
    expect(room.wall.question).toMatchObject({ ...chart, counts: [[2, 1]], span: { found: 148 } });
    expect(room.students[0].question).toMatchObject({ ...chart, isRight: true, mark: 'right' });
    expect(pastQuestions(room.classroom.stored, { is: 'instructor', names: false })).toMatchObject([
      { ...chart, found: 148, votes: [{ counts: [2, 1], right: 2 }] },
    ]);
    expect(ownOf(room, room.students[2]).answers).toMatchObject([{ right: ['148 ± 10'] }]);

    await room.cue({ kind: 'ask-again', question: 1 });
    await room.vote(room.students[2], 158);
    await room.cue({ kind: 'reveal' });
    await room.pass(1500);
    expect(room.wall.question).toMatchObject({ ...chart, counts: [[1, 0]] });
    expect(room.wall.latest['quiz'].quiz.repeat.before).toEqual([2, 1]);
  });

  test('that is corrected without an allowed error has exactly these right answers, and one out of reach is refused', async () => {
    const room = await askNumber([145, 150, 300]);
    await room.cue({ kind: 'reveal' });
    await correct(room, { questions: { 1: { right: [150], within: 10 } } });
    await correct(room, { questions: { 1: { right: [150, 300] } } });
    expect(rowsOf(room)).toEqual(['Student 1 - 0/1', 'Student 2 + 1/1', 'Student 3 + 1/1']);
    expect(room.pastQuestions(room.students[0])).toMatchObject([
      { choices: ['145', '150', '300'], right: [0, 1, 1] },
    ]);
    const refused = room.classroom.stored.marking.correct({ questions: { 1: { right: [400], within: 10 } } });
    await expect(refused).rejects.toThrow(/with 400, no whole number from 0 to 300 would be right/);
  });
});

describe('given points', () => {
  const NOTE = 'Phone died';
  const fileOf = (room: VirtualClass) => room.medium.sides.get(room.classroom.id);

  test('count once, include a meeting’s later questions, and survive a crash', async () => {
    const room = await VirtualClass.open(FREE_PLAY, 2);
    await ask(room, [[1, 0]]);
    const [{ began }] = tableOf(room).meetings;
    const gifts = { questions: { 1: { note: NOTE } }, meetings: { [began]: {} } };
    await correct(room, { given: { p1: { questions: { 1: {} } }, p2: gifts } });
    await ask(room, [[0, null]]);
    await room.restart('kill');
    expect(rowsOf(room)).toEqual(['Student 1 +- 1/2', 'Student 2 -. 2/2']);
    expect(ownOf(room, room.students[1])).toMatchObject({
      total: 2,
      answers: [{ isGiven: true }, { isGiven: true }],
    });
    expect(rowDetailsOf(room.classroom.stored, 'p2').given).toMatchObject([
      { key: 1, note: NOTE },
      { meeting: 0, note: '' },
    ]);
    await correct(room, { given: { p2: { questions: { 1: null } } } });
    expect([rowsOf(room)[1], fileOf(room).includes(NOTE)]).toEqual(['Student 2 -. 2/2', false]);
  });

  test('stay when a student who never answered leaves, and go with their note when the student is erased', async () => {
    const room = await VirtualClass.open(FREE_PLAY, 2);
    await ask(room, [[1, null]]);
    await correct(room, { given: { p2: { questions: { 1: { note: NOTE } } } } });
    await room.settle(room.students[1].send('leave', { keepMarks: true }));
    expect(rowsOf(room)).toEqual(['Student 1 + 1/1', 'Student 2 . 1/1']);
    await room.settle(room.classroom.stored.roster.remove('p2', { keepsMarks: false }));
    expect(fileOf(room)).not.toContain(NOTE);
  });
});

describe('combined rows', () => {
  test('are one student in the questions, on the wall, on the phones and in the list for erasing', async () => {
    const room = await VirtualClass.open(FREE_PLAY, 3);
    await ask(room, [[1, 1, 0]]);
    await correct(room, { rows: { p3: 'p1' } });
    await room.pass(1500);
    const { stored } = room.classroom;
    expect(rowsOf(room)).toEqual(['Student 1 - 0/1', 'Student 2 + 1/1']);
    expect(pastQuestions(stored, { is: 'instructor', names: true })[0].votes).toMatchObject([
      { counts: [1, 1, 0], names: [['Student 1'], ['Student 2'], []] },
    ]);
    expect(room.wall.question.counts).toEqual([[1, 1, 0]]);
    expect(room.students[0].question).toMatchObject({ counts: [[1, 1, 0]], mark: 'other-device' });
    expect(studentRecordsOf(stored).map(({ combinedInto }) => combinedInto)).toEqual([
      undefined,
      undefined,
      'p1',
    ]);
  });

  test.each([
    ['p2', [['p1', 'p3', 'p4']]],
    ['p1', [['p2', 'p3', 'p4']]],
  ])('stay one row when %s is erased', async (erased, rows) => {
    const room = await VirtualClass.open(FREE_PLAY, 4);
    await correct(room, { rows: { p3: 'p2', p2: 'p1', p4: 'p1' } });
    await room.settle(room.classroom.stored.roster.remove(erased, { keepsMarks: false }));
    expect(tableOf(room).rows.map(({ records }) => records)).toEqual(rows);
  });
});

describe('a later device', () => {
  test('between two votes earns what one phone would, and reads only its own answer until it is confirmed', async () => {
    const room = await VirtualClass.open(FREE_PLAY);
    const phone = await room.join('Ana', 'a1');
    await ask(room, [[0]], 'close');
    await room.cue({ kind: 'again' });
    const laptop = await onNewPhone(room, phone, 'Ana', 'a1');
    await room.vote(laptop, 1);
    await room.cue({ kind: 'reveal' });
    expect(rowsOf(room)).toEqual(['Ana + 1/1']);
    expect(ownOf(room, laptop)).toMatchObject({ isPartial: true, answers: [{ first: 'B', last: 'B' }] });
    expect(room.pastQuestions(laptop)[0].mine).toEqual([null, 1]);

    await correct(room, { rows: { p2: 'p1' } });
    expect(ownOf(room, laptop)).toMatchObject({ isPartial: false, answers: [{ first: 'A', last: 'B' }] });
  });

  test('cannot be imitated by a classmate who joined earlier and takes the name afterwards', async () => {
    const room = await VirtualClass.open(FREE_PLAY);
    const [mallory, ana] = [await room.join('Mallory'), await room.join('Ana', 'a1')];
    await ask(room, [[null, 1]]);
    await room.settle(ana.send('leave', { keepMarks: true }));
    await room.settle(mallory.send('rename', { name: 'Ana' }));
    expect(tableOf(room).rows).toMatchObject([{ records: ['p1', 'p2'], checks: ['id'] }]);
    expect(ownOf(room, mallory)).toMatchObject({ total: 0, answers: [{ last: null }] });
  });

  test('lowers no cell and renames no row unseen', async () => {
    const room = await VirtualClass.open(FREE_PLAY);
    const phone = await room.join('Ana', 'a1');
    await ask(room, [[1]], 'close');
    await room.cue({ kind: 'again' });
    const other = await onNewPhone(room, phone, 'Ana', 'a1');
    await room.vote(other, 0);
    await room.cue({ kind: 'reveal' });
    expect(await room.settle(other.send('rename', { name: 'Mallory' }))).toMatchObject({ ok: true });
    await room.settle(other.send('identify', { studentId: 'm9' }));
    expect(rowsOf(room)).toEqual(['Ana - 0/1 name id answer']);
    expect(rowDetailsOf(room.classroom.stored, 'p2')).toMatchObject({
      row: { studentId: 'a1' },
      records: [{ checks: [] }, { name: 'Mallory', lowers: [1] }],
    });

    await correct(room, { rows: { p2: 'p2' } });
    expect(rowsOf(room)).toEqual(['Ana + 1/1', 'Mallory - 0/1']);
    expect(tableOf(room).rows.map(({ isSeparated }) => isSeparated)).toEqual([undefined, true]);
    await correct(room, { rows: { p2: 'p1' } });
    expect(rowsOf(room)).toEqual(['Ana - 0/1']);
  });
});

test('a class of release 1.2.0 gets corrections that keep its grades, once', async () => {
  const room = await VirtualClass.open(GOAL_LESSON, 2);
  await room.playTo('result');
  await ask(room, [
    [1, 0],
    [0, 1],
  ]);
  const laptop = await onNewPhone(room, room.students[0], 'Student 1');
  await room.settle(laptop.send('rename', { name: 'Ana' }));
  expect(rowsOf(room)).toEqual(['Student 1 -- 0/1 name', 'Student 2 -+ 1/1']);

  await asReleased(room);
  expect(rowsOf(room)).toEqual(['Ana -+ 1/2', 'Student 2 -- 0/2']);
  await correct(room, { questions: { 1: null } });
  await room.restart('kill');
  expect(room.classroom.stored.marking.current).toEqual({
    counts: 'last',
    questions: { 2: { vote: 'first' } },
    rows: { p1: 'p3' },
  });
});
