import type { Gradebook } from '../../../../shared/wire/gradebook.ts';
import { toCsv } from '../analysis/csv.ts';
import { reportWords } from './words.ts';

const words = reportWords.gradebook;

/**
 * A row per student in alphabetical order: totals, then 1 or 0 for each question, or nothing without an answer. Student
 * IDs come last, and only if there are any, so that the other columns keep their places.
 */
export function gradebookCsv({ questions, students }: Gradebook): string {
  const hasIds = students.some(({ studentId }) => studentId !== undefined);
  const head = [
    ...words.columns,
    ...questions.map(({ number, lesson, text, isSuperseded }) =>
      words.question(number, lesson, text, isSuperseded === true),
    ),
    ...(hasIds ? [words.studentId] : []),
  ];
  const rows = students
    .toSorted((a, b) => a.name.localeCompare(b.name))
    .map(({ name, studentId = '', marks }) => {
      const counted = marks.filter((_, i) => questions[i]?.isSuperseded !== true);
      const given = counted.filter((mark) => mark !== null);
      const totals = [counted, given, given.filter(({ first }) => first), given.filter(({ final }) => final)];
      return [
        name,
        ...totals.map(({ length }) => String(length)),
        ...marks.map((mark) => (mark === null ? '' : mark.final ? '1' : '0')),
        ...(hasIds ? [studentId] : []),
      ];
    });
  return toCsv([head, ...rows]);
}
