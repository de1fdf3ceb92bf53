import type { Gradebook } from '../../../../shared/wire/gradebook.ts';
import { toCsv } from '../analysis/csv.ts';
import { reportWords } from './words.ts';

const words = reportWords.gradebook;

/** A row per student in alphabetical order: totals, then 1 or 0 for each question, or nothing without an answer. */
export function gradebookCsv({ questions, students }: Gradebook): string {
  const head = [
    ...words.columns,
    ...questions.map(({ number, lesson, text }) => words.question(number, lesson, text)),
  ];
  const rows = students
    .toSorted((a, b) => a.name.localeCompare(b.name))
    .map(({ name, marks }) => {
      const given = marks.filter((mark) => mark !== null);
      const totals = [
        questions,
        given,
        given.filter(({ first }) => first),
        given.filter(({ final }) => final),
      ];
      return [
        name,
        ...totals.map(({ length }) => String(length)),
        ...marks.map((mark) => (mark === null ? '' : mark.final ? '1' : '0')),
      ];
    });
  return toCsv([head, ...rows]);
}
