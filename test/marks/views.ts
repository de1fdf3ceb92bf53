/* Compares each view of a class's marks with its diary. `day` is null for the whole term. */
import { expect } from 'vitest';
import { planFill } from '#client/src/features/results/course-gradebook/fill.ts';
import type { ClassOverview } from '#shared/wire/class-overview.ts';
import type { Gradebook } from '#shared/wire/gradebook.ts';
import type { MarksTable, OwnMarks } from '#shared/wire/marks.ts';
import type { PastQuestion } from '#shared/wire/past-question.ts';
import { readCourse } from '../support/course-gradebook.ts';
import type { Column, Device, Diary } from './diary.ts';

const numberOf = ({ asking }: Column) => asking.number;
const countedIn = (columns: Column[]) => columns.filter(({ isCounted }) => isCounted);

function attendanceOf(diary: Diary, row: Device[], day: string | null): boolean[] {
  return diary.meetingsOn(day).map(({ there }) => row.some((device) => there.has(device)));
}

/** Undefined if there are none. */
function givenIn(diary: Diary, row: Device[], columns: Column[]): number[] | undefined {
  const numbers = columns.filter((column) => diary.isGiven(row, column)).map(numberOf);
  return numbers.length === 0 ? undefined : numbers;
}

export function expectTable(table: MarksTable, diary: Diary, day: string | null): void {
  const meetings = diary.meetingsOn(day);
  const columns = diary.columnsOn(day);
  const shown = table.columns.map(({ number, meeting, isCounted }) => ({ number, meeting, isCounted }));
  expect(shown, diary.toString()).toEqual(
    columns.map(({ asking, isCounted }) => ({
      number: asking.number,
      meeting: meetings.indexOf(asking.meeting),
      isCounted,
    })),
  );
  expect([table.counts, table.outOf]).toEqual([diary.counts, countedIn(columns).length]);
  expect(
    table.rows.map(({ person: _, isSeparated: __, waiting, checks, records, ...row }) => ({
      ...row,
      records: new Set(records),
      needsCheck: checks.length > 0,
      asksTeacher: checks.length > 0 || waiting !== undefined,
    })),
  ).toEqual(
    diary.rows.map((row) => ({
      records: new Set(row.map(({ person }) => person)),
      name: row[0].name,
      studentId: diary.idOf(row),
      given: givenIn(diary, row, columns),
      asksTeacher: diary.trustedIn(row).length < row.length,
      cells: columns.map((column) => diary.cellOf(row, column)).join(''),
      total: diary.totalOf(row, columns),
      attendance: attendanceOf(diary, row, day).map(Number).join(''),
      needsCheck: diary.needsCheck(row, columns) ?? expect.any(Boolean),
    })),
  );
}

export function expectGradebook(gradebook: Gradebook, diary: Diary, day: string | null): void {
  const { questions, polls = [], students } = gradebook;
  const columns = diary.columnsOn(day);
  const counted = [...questions, ...polls].filter(({ isCounted }) => isCounted).map(({ number }) => number);
  expect(counted.sort((a, b) => a - b)).toEqual(countedIn(columns).map(numberOf));
  const graded = questions.map(({ number }) => columns.find((column) => numberOf(column) === number));
  const markOf = (row: Device[], column: Column) => {
    const [first, last] = (['first', 'last'] as const).map((vote) => diary.cellOf(row, column, vote));
    if (last === '.' || last === 'o') return null;
    const hasFirstVote = column.asking.kind !== 'goal' && diary.answeredAlone(row, column);
    return {
      first: hasFirstVote ? first === '+' : null,
      final: last === '+',
      hasPoint: diary.hasPoint(row, column),
    };
  };
  expect(students).toMatchObject(
    diary.rows.map((row) => ({
      name: row[0].name,
      marks: graded.map((column) => markOf(row, column)),
      total: diary.totalOf(row, columns),
      attended: attendanceOf(diary, row, day),
    })),
  );
}

/** Two rows can have one name, so the lines are compared in any order. */
export function expectCsv(csv: string, diary: Diary, day: string | null): void {
  const [head, ...lines] = csv
    .trim()
    .split('\r\n')
    .map((line) => JSON.parse(`[${line}]`) as string[]);
  const columns = diary.columnsOn(day);
  const counted = countedIn(columns);
  const places = [
    ...[0, 1, 2, head.indexOf('Student ID'), head.length - 1],
    ...counted.map((column) =>
      head.findIndex((title) => new RegExp(`^Question ${numberOf(column)}\\b`).test(title)),
    ),
    ...head.flatMap((title, place) => (/\d{4}-\d\d-\d\d/.test(title) ? place : [])),
  ];
  const expected = diary.rows.map((row) => {
    const points = counted.map((column) =>
      diary.cellOf(row, column) === '.' && !diary.isGiven(row, column)
        ? ''
        : Number(diary.hasPoint(row, column)),
    );
    const answered = counted.filter((column) => diary.cellOf(row, column) !== '.').length;
    const totals = [row[0].name, counted.length, answered, diary.idOf(row), diary.totalOf(row, columns)];
    return [...totals, ...points, ...attendanceOf(diary, row, day).map(Number)].join();
  });
  expect(lines.map((line) => places.map((place) => line[place]).join()).sort()).toEqual(expected.sort());
}

/** Returns how many grades it has compared. */
export function expectFilledCourse(table: MarksTable, diary: Diary, day: string | null): number {
  const columns = diary.columnsOn(day);
  const enrolled = diary.rows.filter(([head]) => head.studentId !== undefined && !diary.moved.has(head));
  const lines = enrolled.map(([{ name, studentId }]) => `Smith,${name},${studentId},`);
  const file = ['Last Name,First Name,Username,CAP [Total Pts: 100 Score] |2', ...lines].join('\n');
  const course = readCourse(file, table.rows);
  const { index } = course.columns.find(({ title }) => title.includes('CAP'));
  const sources = {
    total: [countedIn(columns).length, (row: Device[]) => diary.totalOf(row, columns)],
    attendance: [diary.meetingsOn(day).length, (row) => attendanceOf(diary, row, day).filter(Boolean).length],
  } as const;

  let compared = 0;
  for (const [source, [maximum, scoreOf]] of Object.entries(sources)) {
    const options = { source, column: index, maximum, matchesNames: false, replacesGrades: false };
    const { filled } = planFill(course, table, options);
    for (const [place, row] of enrolled.entries()) {
      const points = filled.find(({ student }) => student === course.students[place])?.points;
      const own = diary.rows.filter((one) => diary.idOf(one) === row[0].studentId);
      const needsCheck = diary.needsCheck(row, columns);
      const where = `${source} of ${row[0].name}`;
      if (needsCheck === true) expect(points, where).toBeUndefined();
      else if (needsCheck === false && own.length === 1) expect(points, where).toBe(String(scoreOf(row)));
      // A separated row has the same ID, and may leave it to the teacher which is the student's.
      else expect([undefined, ...own.map((one) => String(scoreOf(one)))], where).toContain(points);
      if (points !== undefined) compared++;
    }
  }
  return compared;
}

export function expectOverview({ meetings, scores, missed }: ClassOverview, diary: Diary): void {
  // The class was opened before the term, with nobody there, which is no meeting.
  expect(meetings.map(({ students }) => students)).toEqual(
    diary.meetings.map(({ there }) => diary.rows.filter((row) => row.some((one) => there.has(one))).length),
  );
  const columns = diary.columnsOn(null).filter(({ asking }) => diary.rightChoicesOf(asking).length > 0);
  const scored = columns.filter(
    ({ asking, isCounted }) => isCounted || (asking.state === 'shown' && asking.kind !== 'again'),
  );
  expect(scores).toEqual(
    scored.map((column) => ({
      number: numberOf(column),
      isGoal: column.asking.kind === 'goal',
      ...diary.scoreOf({ ...column, carries: [] }),
    })),
  );

  const candidates = countedIn(columns)
    .filter(({ asking }) => asking.kind !== 'goal')
    .filter(({ asking }) => asking.state === 'shown' || diary.correctionOf(asking).isCounted)
    .map((column) => ({ number: numberOf(column), ...diary.scoreOf(column) }))
    .filter(({ answered, right }) => right < 0.85 * answered);
  const wrongIn = ({ answered, right }) => answered - right;
  const predictions = columns.filter(({ asking }) => asking.isPrediction).map(numberOf);
  const mostWrong = (arePredictions: boolean) =>
    candidates
      .filter(({ number }) => predictions.includes(number) === arePredictions)
      .map(wrongIn)
      .sort((a, b) => b - a);
  // Students are meant to miss a prediction, so those come last.
  expect(missed.map(wrongIn)).toEqual([...mostWrong(false), ...mostWrong(true)].slice(0, 3));
  for (const { question, answered, right } of missed)
    expect(candidates).toContainEqual({ number: question.number, answered, right });
}

export function expectOwnMarks(marks: OwnMarks, diary: Diary, device: Device): void {
  const columns = diary.columnsOn(null);
  const seen = diary.devicesSeenBy(device);
  const row = diary.rows.find((devices) => devices.includes(device));
  const unseen = row.filter((other) => !seen.includes(other));
  expect(marks, device.person).toMatchObject({
    counts: diary.counts,
    total: diary.totalOf(seen, columns),
    outOf: countedIn(columns).length,
    isPartial: columns.some(
      (column) => diary.cellOf(unseen, column) !== '.' || diary.isGiven(unseen, column),
    ),
  });
  // A question that neither counts nor was revealed is left out, because its mark would give the key away.
  const listed = columns.filter(({ asking, isCounted }) => isCounted || asking.state === 'shown');
  expect(marks.answers, device.person).toMatchObject(
    listed.map((column) => ({
      number: numberOf(column),
      isCounted: column.isCounted,
      hasPoint: diary.hasPoint(seen, column),
      ...(diary.counts !== 'any' && { cell: diary.cellOf(seen, column) }),
    })),
  );
}

/** The teacher's list of questions, from which the story, the report and the questions' CSV file are made. */
export function expectQuestions(questions: PastQuestion[], diary: Diary): void {
  for (const asking of diary.askings.filter(
    ({ state, kind }) => state === 'shown' && !/goal|case/.test(kind),
  )) {
    const { choices, right, votes } = questions.find(({ number }) => number === asking.number);
    const isRight = (value: number) =>
      diary.rightChoicesOf(asking).some((key) => Math.abs(value - key) <= diary.withinOf(asking));
    const bars = choices.map((text, place) =>
      asking.within === undefined ? [place] : text.split('–').map(Number),
    );
    const where = `question ${asking.number}: ${choices.join()}; ${diary.toString()}`;
    expect(
      bars.map((ends) => ends.map(isRight)),
      where,
    ).toEqual(bars.map((ends, place) => ends.map(() => right[place] > 0)));
    for (const { counts, right: rightVotes } of votes)
      expect(rightVotes, where).toBe(
        counts.reduce((sum, count, place) => sum + (right[place] > 0 ? count : 0), 0),
      );
  }
}
