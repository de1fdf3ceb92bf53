import { describe, expect, test } from 'vitest';
import { readCourseGradebook } from '../../client/src/features/results/course-gradebook/course-gradebook.ts';
import {
  filledFile,
  planFill,
  type FillOptions,
} from '../../client/src/features/results/course-gradebook/fill.ts';
import type { Gradebook } from '../../shared/wire/gradebook.ts';

/** `answers` has a character for each of four questions: 1 for right, 0 for wrong, and a dot for none. */
function student(
  name: string,
  studentId: string | undefined,
  answers: string,
): Gradebook['students'][number] {
  const marks = answers
    .split('')
    .map((answer) => (answer === '.' ? null : { first: null, final: answer === '1' }));
  return { name, studentId, marks };
}

const QUESTIONS = ['One', 'One', 'Two', 'Two'].map((lesson, i) => ({ number: i + 1, lesson, text: '?' }));

function fill(file: string | Buffer, students: Gradebook['students'], changes: Partial<FillOptions> = {}) {
  const ids = students.flatMap(({ studentId }) => studentId ?? []);
  const course = readCourseGradebook(Buffer.from(file), ids);
  const { index, maximum } = course.columns.find(({ title }) => title.includes('CAP'))!;
  const options: FillOptions = {
    ...{ column: index, lesson: null, counts: 'right', maximum: maximum ?? 10 },
    ...{ matchesNames: false, replacesGrades: false, ...changes },
  };
  const plan = planFill(course, { questions: QUESTIONS, students }, options);
  return {
    course,
    bytes: Buffer.from(filledFile(course, plan, index)),
    onlyInClass: plan.onlyInClass.map(({ student: { name }, reason }) => `${name}: ${reason}`),
    onlyInFile: plan.onlyInFile.map(({ name }) => name),
  };
}

/** `«before|after»` marks the cells that filling changes. */
const before = (template: string): string => template.replace(/«(.*?)\|(.*?)»/g, '$1');
const after = (template: string): string => template.replace(/«(.*?)\|(.*?)»/g, '$2');

const CLASS = [
  student('María', '0012345', '1110'),
  student('Ben', 'BEN@uni.example', '1...'),
  student('Guest', undefined, '1111'),
];
const EXPORTS = {
  Canvas: `Student,ID,SIS User ID,SIS Login ID,Section,Essay (11),CAP (12),Current Score
,,,,,Manual Posting,,
    Points Possible,,,,,20.00,10.00,(read only)
"Fernández, María",501,0012345,mfo,"A, and B",18.50,«|7.5»,92.50
"O""Neil, Ben",502,0012346,ben,A,,«|2.5»,
"Student, Test",503,,9f8e,A,,,
`,
  'Canvas with semicolons': `Student;ID;SIS User ID;SIS Login ID;Section;Essay (11);CAP (12);Current Score
    Points Possible;;;;;20,00;1.000,00;(schreibgeschützt)
Fernández, María;501;12345;mfo;A;18,50;«|750»;92,50
Neil, Ben;502;12346;ben;A;;«|250»;
Student, Test;503;;9f8e;A;;;`,
  'Canvas with its columns reordered': `SIS User ID,Student,ID,SIS Login ID,Section,Essay (11),CAP (12),Current Score
,Points Possible,,,,20.00,20.00,(read only)
0012345,"Fernández, María",501,mfo,A,18.50,«|15»,92.50
0012346,"Neil, Ben",502,ben,A,,«|5»,
,"Student, Test",503,9f8e,A,,,
`,
  Moodle: `"First name","Last name","ID number",Institution,"Email address","Quiz: CAP (Real)","Feedback: Essay","Course total (Real)"
María,Fernández,0012345,,m@uni.example,«-|7.5»,"Good,
but late",-
Ben,Neil,,,ben@uni.example,«-|2.5»,,-
Cleo,Park,77,,cleo@uni.example,-,,-
`,
  'a spreadsheet in Polish': `sep=;
Oceny, semestr zimowy

Imie;Nazwisko;Numer albumu;Kontakt;CAP;Razem
María;Fernández;12345;m@uni.example;«|7,5»;
;;;;;
Ben;Neil;12346;ben@uni.example«|;2,5»
Cleo;Park;12347;cleo@uni.example;;
`,
  Blackboard: `"Last Name"\t"First Name"\t"Username"\t"Student ID"\t"Total [Total Pts: up to 30 Score] |1"\t"CAP [Total Pts: 4 Score] |2"
"Fernández"\t"María"\t"mfo"\t"0012345"\t"18.00"\t"«|3»"
"Neil"\t"Ben"\t"ben"\t""\t""\t"«|1»"
"Park"\t"Cleo"\t"cleo"\t""\t""\t""
`,
  Brightspace: `OrgDefinedId,Username,Last Name,First Name,CAP Points Grade <Numeric MaxPoints:2 Weight:5>,Calculated Final Grade Numerator,End-of-Line Indicator
#0012345,#mfo,Fernández,María,«|1.5»,,#
#0012346,#ben,Neil,Ben,«|0.5»,,#
#0012347,#cleo,Park,Cleo,,,#
`,
};
const SAVED_AS: Record<string, (text: string) => Buffer> = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with a byte order mark and CRLF': (text) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`),
  'Windows-1252 and CR': (text) => Buffer.from(text.replaceAll('\n', '\r'), 'latin1'),
  'UTF-16': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'big-endian UTF-16 without a byte order mark': (text) => Buffer.from(text, 'utf16le').swap16(),
};

describe.each(Object.entries(EXPORTS))('an export from %s', (_, template) => {
  test.each(Object.entries(SAVED_AS))('changes only in the chosen column, in %s', (__, save) => {
    const { bytes, onlyInClass, onlyInFile, course } = fill(save(before(template)), CLASS);
    expect(bytes.toString('latin1')).toBe(save(after(template)).toString('latin1'));
    expect([onlyInClass, onlyInFile.length]).toEqual([['Guest: no-id'], 1]);
    expect(course.students[0]?.name).toContain('Fernández');
  });
});

test('calculated columns and personal details are not offered for filling', () => {
  const { Canvas, Moodle, Blackboard, Brightspace } = EXPORTS;
  const counts = [Canvas, Moodle, Blackboard, Brightspace].map(
    (each) => fill(before(each), []).course.columns.length,
  );
  expect(counts).toEqual([2, 1, 1, 1]);
});

function expectFilled(rows: string, students: Gradebook['students'], changes: Partial<FillOptions> = {}) {
  const template = `Student,ID,Email,CAP\n${rows}`;
  const result = fill(before(template), students, { maximum: 4, ...changes });
  expect(result.bytes.toString()).toBe(after(template));
  return result;
}

test('a student who joined twice gets one grade, unless their answers differ', () => {
  const { onlyInClass, onlyInFile } = expectFilled('Ana,1,,«|3»\nBen,2,,', [
    ...[student('Ana', '1', '11..'), student('Ana 2', '01', '.110')],
    ...[student('Ben', '2', '1...'), student('Ben 2', '2', '0...')],
  ]);
  expect([onlyInClass, onlyInFile]).toEqual([['Ben: conflict', 'Ben 2: conflict'], ['Ben']]);
});

test('an ID is never guessed, but a student who is listed twice is filled twice', () => {
  const rows =
    'Ana,7,,\nBen,7,,\nCleo,08,,«|1»\nDan,8,,\nEva,9,,«|2»\nEva,9,,«|2»\nFinn,finn,finn@uni.example,';
  const { onlyInClass } = expectFilled(rows, [
    ...[student('Ana', '7', '1...'), student('Cleo', '08', '1...'), student('Dan', '008', '1...')],
    ...[student('Eva', '9', '11..'), student('Finn', 'finn@other.example', '1...')],
  ]);
  expect(onlyInClass).toEqual(['Ana: ambiguous', 'Dan: ambiguous', 'Finn: not-found']);
});

test('names match only on request, in any order and without accents', () => {
  const students = [student('maria fernandez', undefined, '11..'), student('Ben', undefined, '1...')];
  expectFilled('"Fernández, María",1,,\nBen,2,,\nBen,3,,', students);
  expectFilled('"Fernández, María",1,,«|2»\nBen,2,,\nBen,3,,', students, { matchesNames: true });
});

test('existing grades are replaced only on request, and an excused student’s never', () => {
  const students = [student('Ana', '1', '11..'), student('Ben', '2', '11..')];
  expectFilled('Ana,1,,3.5\nBen,2,,EX', students);
  expectFilled('Ana,1,,«3.5|2»\nBen,2,,EX', students, { replacesGrades: true });
});

test('points can be for one lesson or for taking part, and use the file’s decimal mark', () => {
  const students = [student('Ana', '1', '110.')];
  expectFilled('Ana,1,,«|4»', students, { lesson: 'One' });
  expectFilled('Ana,1,,«|2»', students, { lesson: 'Two', counts: 'answered' });
  expectFilled('Ana,1,,«|"0,5"»\nBen,2,,"0,75"', students, { maximum: 1 });
});

test('IDs that a spreadsheet has rounded are reported', () => {
  expect(
    expectFilled('Ana,1.23457E+11,,', [student('Ana', '123456789012', '1...')]).course.hasRoundedIds,
  ).toBe(true);
});

test.each([
  ['', 'has no columns'],
  ['PK\u0003\u0004', 'is not a CSV file'],
  ['<html><table>', 'is not a CSV file'],
  ['Student,CAP\nAna,', 'has no column of IDs'],
  ['Student,ID,CAP\n', 'has no students'],
  ['Student,ID\nAna,1', 'has no grade column'],
  ['Student,ID,CAP\nAna,1,\n"Ben,2,\n"Cleo",3,', 'quotation mark on line 3'],
])('%j is refused: it %s', (text, message) => {
  expect(() => readCourseGradebook(Buffer.from(text), [])).toThrow(message);
});
