import type { Gradebook, Mark } from '#shared/wire/gradebook.ts';
import { toCsv } from '../analysis/csv.ts';
import { partTitle } from './scope/scopes.ts';
import { t } from './messages.ts';
import { inEnglish } from '#shared/text/catalogue.ts';

const COLUMNS = ['student', 'questions', 'answered', 'first', 'final'] as const;

/** Whether the CSV file would have more than names. */
export function hasColumns({ questions, parts = [] }: Gradebook): boolean {
  return questions.length > 0 || parts.some(({ kind }) => kind === 'round');
}

/**
 * A row per student in alphabetical order: totals, then 1 or 0 for each question, or nothing without an answer. Student
 * IDs, if there are any, and taking part in each round come last, so that the other columns keep their places.
 */
export function gradebookCsv(gradebook: Gradebook): string {
  return toCsv(inEnglish(() => gradebookRows(gradebook)));
}

function gradebookRows({ questions, parts = [], students }: Gradebook): string[][] {
  const rounds = parts.filter(({ kind }) => kind === 'round');
  const hasIds = students.some(({ studentId }) => studentId !== undefined);
  const head = [
    ...COLUMNS.map((column) => t(`gradebook.columns.${column}`)),
    ...questions.map(questionHeading),
    ...(hasIds ? [t('gradebook.studentId')] : []),
    ...rounds.map((round) => t('gradebook.tookPart', { round: partTitle(round) })),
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
  return [head, ...rows];
}

function questionHeading({ number, lesson, text, isSuperseded }: Gradebook['questions'][number]): string {
  const notes = [
    ...(lesson === null ? [] : [lesson]),
    ...(isSuperseded === true ? [t('gradebook.superseded')] : []),
  ];
  return notes.length === 0
    ? t('gradebook.question', { number, text })
    : t('gradebook.questionWithNotes', { number, notes: notes.join(', '), text });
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
