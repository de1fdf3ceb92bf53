import type { Gradebook, Mark } from '#shared/wire/gradebook.ts';
import { toCsv } from '../analysis/csv.ts';
import { partTitle } from './scope/scopes.ts';
import { t } from './messages.ts';
import { inEnglish } from '#shared/text/catalogue.ts';

type Student = Gradebook['students'][number];
type CsvColumn = { readonly heading: string; readonly cellOf: (student: Student) => string | number };

/**
 * A row per student in alphabetical order: totals, then each question's point, or nothing without an answer. The
 * columns that not every class has come last, so that the others keep their places.
 */
export function gradebookCsv(gradebook: Gradebook): string {
  return toCsv(inEnglish(() => gradebookRows(gradebook)));
}

function gradebookRows(gradebook: Gradebook): string[][] {
  const students = gradebook.students.toSorted((a, b) => a.name.localeCompare(b.name));
  const columns = [...totalColumns(gradebook), ...questionColumns(gradebook), ...detailColumns(gradebook)];
  return [
    columns.map(({ heading }) => heading),
    ...students.map((student) => columns.map(({ cellOf }) => String(cellOf(student)))),
  ];
}

/** These cover the questions that count. */
function totalColumns({ questions, polls = [] }: Gradebook): CsvColumn[] {
  const counted = new Set(
    [...questions, ...polls].filter(({ isCounted }) => isCounted).map(({ number }) => number),
  );
  const marksOf = ({ marks }: Student): Mark[] =>
    questions.flatMap(({ isCounted }, i) => (isCounted ? (marks[i] ?? []) : []));
  const unmarkedOf = ({ unmarked = [] }: Student): number[] =>
    unmarked.filter((number) => counted.has(number));
  return [
    { heading: t('gradebook.columns.student'), cellOf: ({ name }) => name },
    { heading: t('gradebook.columns.questions'), cellOf: () => counted.size },
    {
      heading: t('gradebook.columns.answered'),
      cellOf: (one) => marksOf(one).length + unmarkedOf(one).length,
    },
    {
      heading: t('gradebook.columns.first'),
      cellOf: (one) => marksOf(one).filter(({ first }) => first).length,
    },
    {
      heading: t('gradebook.columns.final'),
      cellOf: (one) => marksOf(one).filter(({ final }) => final).length,
    },
  ];
}

/** A question that does not count shows who would get its point. */
function questionColumns({ questions, counts }: Gradebook): CsvColumn[] {
  return questions.map((question, i) => ({
    heading: questionHeading(question),
    cellOf({ marks, unmarked = [], given = [] }) {
      if (given.includes(question.number)) return 1;
      const mark = marks[i] ?? null;
      const isForAnswering = counts === 'any' || question.isForAnswering === true;
      if (mark === null) return isForAnswering && unmarked.includes(question.number) ? 1 : '';
      if (question.isCounted) return Number(mark.hasPoint);
      return Number(isForAnswering || (question.vote === 'first' ? (mark.first ?? mark.final) : mark.final));
    },
  }));
}

function detailColumns({ students, parts = [], polls = [], meetings }: Gradebook): CsvColumn[] {
  const studentId: CsvColumn = { heading: t('gradebook.studentId'), cellOf: (one) => one.studentId ?? '' };
  const rounds = parts
    .filter(({ kind }) => kind === 'round')
    .map((round): CsvColumn => ({
      heading: t('gradebook.tookPart', { round: partTitle(round) }),
      cellOf: ({ tookPart = [] }) => Number(tookPart.includes(round.id)),
    }));
  const countedPolls = polls
    .filter(({ isCounted }) => isCounted)
    .map(({ number, text }): CsvColumn => ({
      heading: t('gradebook.question', { number, text }),
      cellOf: ({ unmarked = [], given = [] }) => ([...unmarked, ...given].includes(number) ? 1 : ''),
    }));
  const attendance = meetings.map((began, i): CsvColumn => ({
    heading: began === null ? t('gradebook.hereUndated') : t('gradebook.here', { time: localTime(began) }),
    cellOf: ({ attended }) => Number(attended[i]),
  }));
  const check: CsvColumn = {
    heading: t('gradebook.check'),
    cellOf: ({ needsCheck }) => (needsCheck ? 1 : ''),
  };
  const pointsGiven: CsvColumn = { heading: t('gradebook.given'), cellOf: ({ given = [] }) => given.length };
  return [
    ...(students.some((one) => one.studentId !== undefined) ? [studentId] : []),
    ...rounds,
    ...countedPolls,
    ...attendance,
    ...(students.some(({ needsCheck }) => needsCheck) ? [check] : []),
    ...(students.some(({ given }) => given !== undefined) ? [pointsGiven] : []),
    { heading: t('gradebook.total'), cellOf: ({ total }) => total },
  ];
}

function questionHeading(question: Gradebook['questions'][number]): string {
  const { number, lesson, text, isSuperseded, isCounted, isCorrected } = question;
  const notes = [
    ...(lesson === null ? [] : [lesson]),
    ...(isCounted ? [] : [t(isSuperseded === true ? 'gradebook.superseded' : 'gradebook.notCounted')]),
    ...(isCorrected === true ? [t('gradebook.corrected')] : []),
  ];
  return notes.length === 0
    ? t('gradebook.question', { number, text })
    : t('gradebook.questionWithNotes', { number, notes: notes.join(', '), text });
}

/** In the browser's time zone, as `2027-01-11 09:15`. */
function localTime(at: number): string {
  const offsetMs = new Date(at).getTimezoneOffset() * 60_000;
  return new Date(at - offsetMs).toISOString().slice(0, 16).replace('T', ' ');
}
