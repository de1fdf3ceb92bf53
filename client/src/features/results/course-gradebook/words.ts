import { counted } from '../../../text/format.ts';
import type { UnmatchedReason } from './match.ts';

const students = (count: number): string => counted(count, { one: 'student', other: 'students' });

export const fillWords = {
  intro:
    'Add a grade item in Canvas, Moodle, Blackboard or Brightspace, and export the gradebook as CSV. The file stays on this computer.',
  file: 'Exported gradebook',
  tooLarge: (mebibytes: number): string => `is larger than ${mebibytes} MiB: export fewer columns`,
  unreadable: 'cannot be read: choose it again',
  column: 'Column to fill',
  chooseColumn: 'Choose a column',
  lesson: 'Questions from',
  wholeClass: 'The whole class',
  counts: 'Give points for',
  right: 'Right answers',
  answered: 'Any answer',
  maximum: (questions: number): string =>
    `Points for ${counted(questions, { one: 'question', other: 'questions' })}`,
  badMaximum: 'Enter a number above 0, such as 10 or 2.5.',
  unknownMaximum:
    'Couldn’t find this column’s maximum in the file. Enter the points that it has in your course site.',
  otherMaximum: (stated: number): string => `In the file, this column is out of ${stated}.`,
  decimalMark: 'Your site’s decimal mark',
  decimalComma: 'Comma (7,5)',
  decimalPoint: 'Point (7.5)',
  locked: 'locked',
  matchesNames: 'Match by name if a student’s ID is missing or not found',
  replacesGrades: 'Replace grades that are already in this column',
  roundedIds:
    'A spreadsheet has rounded some IDs in this file, such as 1.23457E+11. Export the gradebook again and choose it without opening it.',
  filled: (count: number, maximum: number): string => `${students(count)} will get a grade out of ${maximum}`,
  kept: (count: number): string => `${students(count)} will keep their existing entry`,
  onlyInClass: (count: number): string => `In the class, but not matched: ${students(count)}`,
  onlyInFile: (count: number): string => `In the file, but not matched: ${students(count)}`,
  joinedAs: (names: readonly string[]): string => `joined as ${names.join(' and ')}`,
  replacing: (points: string, existing: readonly string[]): string =>
    `${points} (was ${existing.join(' and ')})`,
  existing: (grades: readonly string[]): string => grades.join(' and '),
  reasons: {
    'no-id': 'gave no ID',
    'not-found': 'ID is not in the file',
    ambiguous: 'matches several students',
    'other-name': 'name and ID belong to different students',
    contested: 'somebody else matches the same student',
    split: 'may have answered on another device too',
    conflict: 'joined more than once, with different answers',
  } satisfies Record<UnmatchedReason, string>,
  save: 'Save the filled file',
  saved: 'Saved. Import this file into your course site.',
} as const;
