import { toCsv } from '../../../features/analysis/csv.ts';
import { mergeResults, scoreOf, type LessonResult, type ResultFile } from './result-file.ts';
import { homeworkWords } from './words.ts';

const t = homeworkWords.table;

export type Mark = LessonResult['questions'][number];

export type Column = { readonly lesson: string; readonly title: string; readonly text: string };

export type StudentRow = {
  readonly name: string;
  readonly savedAt: string;
  readonly finished: number;
  readonly right: number;
  readonly of: number;
  /** One for each column; null if the student has not reached the question. */
  readonly marks: readonly (Mark | null)[];
  readonly notes: readonly string[];
};

export type ResultsTable = {
  readonly columns: readonly Column[];
  readonly rows: readonly StudentRow[];
  /** Files that were identical to another one. */
  readonly duplicates: number;
};

type Student = { readonly files: ResultFile[]; readonly lessons: Map<string, LessonResult> };

/**
 * One row for each student, whatever the order of the files. Files with the same name from the same browser are one
 * student's; others with that name could be a namesake's, so they get a row of their own.
 */
export function tabulate(all: readonly ResultFile[]): ResultsTable {
  const distinct = [...new Map(all.map((file) => [JSON.stringify(file), file])).values()];
  const students = new Map<string, Student>();
  for (const file of distinct.toSorted((a, b) => Date.parse(a.savedAt) - Date.parse(b.savedAt))) {
    const key = JSON.stringify([plainName(file.name), file.browser]);
    const student: Student = students.get(key) ?? { files: [], lessons: new Map() };
    students.set(key, student);
    student.files.push(file);
    for (const lesson of file.lessons)
      student.lessons.set(lessonOf(lesson), mergeResults(student.lessons.get(lessonOf(lesson)), lesson));
  }
  const columns = columnsOf([...students.values()]);
  const latest = [...students.values()].flatMap(({ files }) => files.slice(-1));
  const rows = [...students.values()].flatMap(({ files, lessons }): StudentRow[] => {
    const file = files.at(-1);
    if (file === undefined) return [];
    const others = latest.filter((other) => other !== file);
    const sharing = others.filter(({ browser }) => browser === file.browser).map(({ name }) => name);
    const hasNamesake = others.some(({ name }) => plainName(name) === plainName(file.name));
    return [
      {
        name: file.name,
        savedAt: file.savedAt,
        finished: [...lessons.values()].filter(({ isFinished }) => isFinished).length,
        ...scoreOf([...lessons.values()]),
        marks: columns.map(
          ({ lesson, text }) => lessons.get(lesson)?.questions.find((one) => one.text === text) ?? null,
        ),
        notes: [
          ...(files.length > 1 ? [t.combined(files.length)] : []),
          ...(hasNamesake ? [t.namesake] : []),
          ...(sharing.length > 0 ? [t.sameBrowser(sharing)] : []),
        ],
      },
    ];
  });
  return {
    columns,
    rows: rows.sort((a, b) => a.name.localeCompare(b.name)),
    duplicates: all.length - distinct.length,
  };
}

/** For each question: 1, 0 or nothing, and then the answer. */
export function resultsCsv({ columns, rows }: ResultsTable): string {
  const questions = columns.flatMap(({ title, text }) => [`${title}: ${text}`, t.answerTo(title, text)]);
  const lines = rows.map(({ name, finished, right, of, savedAt, notes, marks }) => [
    name,
    ...[finished, right, of].map(String),
    savedAt,
    notes.join('; '),
    ...marks.flatMap((mark) => [
      typeof mark?.isRight === 'boolean' ? String(Number(mark.isRight)) : '',
      mark?.answer ?? '',
    ]),
  ]);
  return toCsv([[t.name, t.finished, t.right, t.graded, t.savedAt, t.notes, ...questions], ...lines]);
}

function columnsOf(students: readonly Student[]): Column[] {
  const columns = new Map<string, Column>();
  for (const [lesson, { title, questions }] of students.flatMap(({ lessons }) => [...lessons]))
    for (const { text } of questions) columns.set(JSON.stringify([lesson, text]), { lesson, title, text });
  return [...columns.values()].sort((a, b) => a.lesson.localeCompare(b.lesson));
}

/** A teacher's edited copy of a lesson may keep its ID. */
function lessonOf({ id, title }: LessonResult): string {
  return `${id}\n${title}`;
}

function plainName(name: string): string {
  return name.normalize('NFKC').toLowerCase().replace(/\s+/g, ' ');
}
