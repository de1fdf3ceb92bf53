import { readCourseGradebook } from '#client/src/features/results/course-gradebook/course-gradebook.ts';
import { refuseWorkbook } from '#client/src/features/results/course-gradebook/delimited-file.ts';
import { guessCodePage, type CodePage } from '#client/src/features/results/course-gradebook/encoding.ts';
import {
  filledFile,
  planFill,
  type FillOptions,
} from '#client/src/features/results/course-gradebook/fill.ts';
import type { MarksRow } from '#shared/wire/marks.ts';
import { rowOf, tableOf } from './marks-table.ts';

/** `answers` has a character for each of four questions: 1 for right, 0 for wrong, and a dot for none. */
export function student(name: string, studentId: string | undefined, answers: string): MarksRow {
  return rowOf(name, answers.replaceAll('1', '+').replaceAll('0', '-'), { studentId });
}

/** Reads a file as the page does. `codePage` is the teacher's choice, if they correct the guess. */
export function readCourse(file: string | Buffer, students: MarksRow[], codePage?: CodePage) {
  const bytes = Buffer.from(file);
  refuseWorkbook(bytes);
  const guessed = guessCodePage(bytes);
  return readCourseGradebook(bytes, students, guessed === null ? null : (codePage ?? guessed));
}

export function fill(
  file: string | Buffer,
  students: MarksRow[],
  changes: Partial<FillOptions> = {},
  codePage?: CodePage,
) {
  const course = readCourse(file, students, codePage);
  const { index, maximum } = course.columns.find(({ title }) => title.includes('CAP'))!;
  const options: FillOptions = {
    column: index,
    source: 'total',
    maximum: maximum ?? 10,
    matchesNames: false,
    replacesGrades: false,
    ...changes,
  };
  const plan = planFill(course, tableOf(students, { outOf: 4 }), options);
  return {
    course,
    plan,
    bytes: Buffer.from(filledFile(course, plan, index)),
    onlyInClass: plan.onlyInClass.map(({ student: { name }, reason }) => `${name}: ${reason}`),
    onlyInFile: plan.onlyInFile.map(({ name }) => name),
  };
}

/** A table without some of its columns. */
export function withoutColumns(text: string, columns: readonly number[] = []): string {
  const delimiter = ['\t', ';', ',', ':'].find((one) => text.split('\n')[0].includes(one));
  const cell = new RegExp(`(?<=^|${delimiter})(?:"(?:[^"]|"")*"|[^${delimiter}]*)`, 'g');
  const edit = (row: string) =>
    row
      .match(cell)
      .filter((_, index) => !columns.includes(index))
      .join(delimiter);
  return columns.length === 0 ? text : text.replace(/(?:"[^"]*"|[^"\n])+/g, edit);
}

const encoders = new Map<string, Map<string, number[]>>();

/** Saves text as a spreadsheet would. The platform has only decoders for the older code pages, so this inverts one. */
export function encode(text: string, encoding: string): Buffer {
  if (encoding === 'utf-8') return Buffer.from(text);
  if (encoding === 'utf-16le') return Buffer.from(`\uFEFF${text}`, encoding);
  const encoder = encoders.get(encoding) ?? invert(new TextDecoder(encoding));
  encoders.set(encoding, encoder);
  return Buffer.from(
    Array.from(text).flatMap((letter) => {
      const bytes = letter < '\x80' ? [letter.charCodeAt(0)] : encoder.get(letter);
      if (bytes === undefined) throw new Error(`${encoding} has no ${letter}`);
      return bytes;
    }),
  );
}

function invert(decoder: TextDecoder): Map<string, number[]> {
  const encoder = new Map<string, number[]>();
  for (let first = 0x80; first <= 0xff; first++) {
    const single = decoder.decode(Uint8Array.of(first));
    encoder.set(single, [first]);
    if (single !== '\uFFFD') continue;
    for (let second = 0x40; second < 0xff; second++)
      encoder.set(decoder.decode(Uint8Array.of(first, second)), [first, second]);
  }
  return encoder;
}
