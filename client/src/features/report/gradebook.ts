import type { Gradebook, Mark } from '#shared/wire/gradebook.ts';
import { toCsv } from '../analysis/csv.ts';
import { partTitle } from './scope/scopes.ts';
import { reportWords } from './words.ts';

const words = reportWords.gradebook;

/** Whether the CSV file would have more than names. */
export function hasColumns({ questions, parts = [] }: Gradebook): boolean {
  return questions.length > 0 || parts.some(({ kind }) => kind === 'round');
}

/**
 * A row per student in alphabetical order: totals, then 1 or 0 for each question, or nothing without an answer. Student
 * IDs, if there are any, and taking part in each round come last, so that the other columns keep their places.
 */
export function gradebookCsv({ questions, parts = [], students }: Gradebook): string {
  const rounds = parts.filter(({ kind }) => kind === 'round');
  const hasIds = students.some(({ studentId }) => studentId !== undefined);
  const head = [
    ...words.columns,
    ...questions.map(({ number, lesson, text, isSuperseded }) =>
      words.question(number, lesson, text, isSuperseded === true),
    ),
    ...(hasIds ? [words.studentId] : []),
    ...rounds.map((round) => words.tookPart(partTitle(round))),
  ];
  const rows = byName(students).map(({ name, studentId = '', marks, tookPart = [] }) => {
    return [
      name,
      ...totalsOf(marks, questions).map(String),
      ...marks.map((mark) => (mark === null ? '' : mark.final ? '1' : '0')),
      ...(hasIds ? [studentId] : []),
      ...rounds.map(({ id }) => (tookPart.includes(id) ? '1' : '0')),
    ];
  });
  return toCsv([head, ...rows]);
}

export function byName(students: Gradebook['students']): Gradebook['students'] {
  return students.toSorted((a, b) => a.name.localeCompare(b.name));
}

/** How many questions count, and how many of them a student answered, had right at first, and had right in the end. */
export function totalsOf(marks: readonly (Mark | null)[], questions: Gradebook['questions']): number[] {
  const counted = marks.filter((_, i) => questions[i]?.isSuperseded !== true);
  const given = counted.filter((mark) => mark !== null);
  const totals = [counted, given, given.filter(({ first }) => first), given.filter(({ final }) => final)];
  return totals.map(({ length }) => length);
}
