import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { homeworkLink, skillsHomeworkLink } from '#client/src/features/lesson-picker/links.ts';
import { parseAddress } from '#client/src/pages/solo/address.ts';
import { exportScorm, exportSkillsScorm } from '#server/cli/support/scorm-export.ts';
import { LESSON_WITH_FRENCH, SHORT_LESSON } from '../support/short-lesson.ts';

let [root, built] = ['', ''];

beforeEach(() => {
  root = mkdtempSync(path.join(tmpdir(), 'quorum-call-scorm-'));
  built = path.join(root, 'built');
  mkdirSync(path.join(built, 'assets'), { recursive: true });
  writeFileSync(path.join(built, 'assets/a.js'), 'a');
  const [page, pane] = ['solo', 'pane'].map((name) => readFileSync(`client/${name}.html`, 'utf8'));
  const list = { page, pane, files: ['assets/a.js'] };
  writeFileSync(path.join(built, 'scorm-files.json'), JSON.stringify(list));
});
afterEach(() => rmSync(root, { recursive: true }));

function lessonFile(content: string | Buffer): string {
  writeFileSync(path.join(root, 'lesson.json'), content);
  return path.join(root, 'lesson.json');
}

function assignedBy(subject: string, write = exportScorm) {
  const page = strFromU8(unzipSync(readFileSync(write(built, subject, root).package))['index.html']);
  const { assignment, ...address } = parseAddress({
    search: '',
    hash: `#${/data-scorm="([^"]*)"/.exec(page)[1]}`,
  });
  expect(assignment).toMatch(/^\d{4}-\d\d-\d\d-\w{4}$/);
  return address;
}

test('a package can hold a built-in lesson and skills', () => {
  const withCart = (built, subject, root) => exportScorm(built, subject, root, undefined, 'cart');
  expect(assignedBy('class-3', withCart)).toEqual({
    kind: 'combined',
    subject: 'class-3',
    skills: ['cart'],
    part: null,
  });
  expect(() => assignedBy(lessonFile(JSON.stringify(SHORT_LESSON)), withCart)).toThrow(
    'cannot be added to a lesson file',
  );
});

test('a package assigns the same homework as the link', () => {
  expect(assignedBy('evening')).toMatchObject({ kind: 'course', course: 'evening' });
  expect(assignedBy('05-both-said-yes')).toEqual({ kind: 'homework', lesson: '05-both-said-yes' });
  expect(assignedBy('live-class')).toEqual({ kind: 'homework', lesson: 'live-class' });
  const saved = `\uFEFF${JSON.stringify(SHORT_LESSON, null, 2).replaceAll('\n', '\r\n')}`;
  for (const encoding of ['utf8', 'utf16le'] as const)
    expect(assignedBy(lessonFile(Buffer.from(saved, encoding)))).toEqual(
      parseAddress(new URL(homeworkLink(SHORT_LESSON), 'http://host')),
    );
});

test('a package of skills assigns the same homework as their link, and refuses an unknown one', () => {
  expect(assignedBy('cart, history,cart', exportSkillsScorm)).toEqual(
    parseAddress(new URL(skillsHomeworkLink(['cart', 'history']), 'http://host')),
  );
  for (const list of ['cart,paxos', ''])
    expect(() => exportSkillsScorm(built, list, root)).toThrow(/no such skill.*use any of: who-can-write, /);
});

test('a lesson that students could not play is refused', () => {
  const write = (subject: string) => () => exportScorm(built, subject, root);
  expect(write('05-both-said')).toThrow('no such course, lesson or file');
  expect(write('constructor')).toThrow('no such course, lesson or file');
  expect(write(lessonFile('{\n"a": 1,\n}'))).toThrow('it is not JSON in line 3');
  expect(write(lessonFile(JSON.stringify({ ...SHORT_LESSON, expected: 1 })))).toThrow(
    'lesson.json: lesson.expected',
  );
  rmSync(path.join(built, 'assets/a.js'));
  expect(write('evening')).toThrow('the built pages are incomplete');
});

test('a package can be fixed only to a language that its lesson has', () => {
  const file = lessonFile(JSON.stringify(LESSON_WITH_FRENCH));
  expect(exportScorm(built, file, root, 'fr').title).toBe('Une écriture manquée');
  expect(() => exportScorm(built, file, root, 'de')).toThrow('not available in "de"; use one of: en, fr');
  expect(() => exportScorm(built, '16-redis-neither', root, 'de')).toThrow(/use one of: en$/);
});

test('an earlier package is replaced, and any other file is not', () => {
  const file = path.join(root, 'new/week.zip');
  exportScorm(built, 'evening', file);
  expect(exportScorm(built, 'seminar', file)).toMatchObject({ package: file, title: 'A seminar', files: 4 });
  writeFileSync(file, 'my slides');
  expect(() => exportScorm(built, 'evening', file)).toThrow('is not a SCORM package');
  expect(readFileSync(file, 'utf8')).toBe('my slides');
});
