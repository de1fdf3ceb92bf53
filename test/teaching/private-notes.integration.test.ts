import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { dryRun } from '#client/src/features/lesson-picker/dry-run.ts';
import { lessonFileText } from '#client/src/features/lesson-picker/lesson-file.ts';
import {
  deckLink,
  homeworkLink,
  lessonInFragment,
  rehearsalLink,
  slideLink,
  soloLink,
} from '#client/src/features/lesson-picker/links.ts';
import { exportScorm } from '#server/cli/support/scorm-export.ts';
import { ROUTES } from '#server/http/routes/index.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { contentVersion, copyVersion } from '#shared/teaching/student-copy.ts';
import { inOwnTranslation } from '#shared/teaching/translation/translate.ts';
import { startApp, temporaryFolder, until } from '../support/app.ts';
import { connectInstructor, connectScreen, join, newRef } from '../support/browser-line.ts';
import { NOTED_LESSON } from '../support/noted-lesson.ts';
import { SHORT_LESSON } from '../support/short-lesson.ts';

const TRANSLATED = inOwnTranslation(parseLesson(NOTED_LESSON), 'fr');
const lessonIn = (link: string) => lessonInFragment(new URL(link, 'http://host').hash);
const privateTextsIn = (data: unknown) => [...new Set(JSON.stringify(data).match(/PRIVATE[\w ?-]*/g))];

/** It must have the students' texts, or the test would pass on anything empty. */
function expectOnlyPublic(data: unknown): void {
  expect(privateTextsIn(data)).toEqual([]);
  expect(JSON.stringify(data)).toContain('PUBLIC <b>explanation</b> of read');
  expect(JSON.stringify(data)).toContain('PUBLIC answer on read');
}

describe.each([
  ['a lesson with a translation', NOTED_LESSON],
  ['a translated lesson with its source', TRANSLATED],
  [
    'a translated lesson with its source and translations',
    { ...TRANSLATED, translations: NOTED_LESSON.translations },
  ],
])('%s gives students no private note', (_, lesson) => {
  test.each([
    ['homework', homeworkLink],
    ['playing alone', soloLink],
    ['all slides', deckLink],
    ['one slide', (file) => slideLink(file, 'read')],
  ])('in the link for %s', (_, linkTo) => {
    const shared = lessonIn(linkTo(lesson));
    expectOnlyPublic(parseLesson(shared));
    expectOnlyPublic(lessonFileText(shared));
    expect(privateTextsIn(lessonIn(rehearsalLink(lesson))).length).toBeGreaterThan(40);
  });

  test('in print, even from the teacher’s own file', () => {
    expectOnlyPublic(dryRun(JSON.stringify(lesson)).played.deck);
  });

  test('in a SCORM package', async () => {
    const root = await temporaryFolder();
    const [built, file] = [path.join(root, 'built'), path.join(root, 'lesson.json')];
    const [page, pane] = ['client/solo.html', 'client/pane.html'].map((name) => readFileSync(name, 'utf8'));
    mkdirSync(built);
    writeFileSync(path.join(built, 'scorm-files.json'), JSON.stringify({ page, pane, files: [] }));
    writeFileSync(file, JSON.stringify(lesson));
    const files = unzipSync(readFileSync(exportScorm(built, file, root).package));
    const [, assignment] = /data-scorm="([^"]*)"/.exec(strFromU8(files['index.html']));
    expectOnlyPublic([
      Object.values(files).map((bytes) => strFromU8(bytes)),
      lessonInFragment(`#${assignment}`),
    ]);
  });
});

test('the homework file gets another name with an edited explanation, but not with an edited note', () => {
  const edited = (change: object) => {
    const lesson = structuredClone(NOTED_LESSON);
    Object.assign(lesson.words.slides.read, change);
    return lessonIn(homeworkLink(lesson));
  };
  expect(copyVersion(edited({ explanation: 'Corrected.' }))).not.toBe(copyVersion(edited({})));
  expect(copyVersion(edited({ say: 'Corrected.' }))).toBe(copyVersion(edited({})));
  // A lesson without explanations keeps the name that earlier releases gave its file.
  expect(copyVersion(SHORT_LESSON)).toBe(contentVersion(SHORT_LESSON));
});

test.each(['en', 'fr'])(
  'a class in %s sends no private note to a phone, the wall or a student’s request',
  async (language) => {
    const { url } = await startApp();
    const post = async (route: string, body: object, token?: string) => {
      const headers = {
        'content-type': 'application/json',
        ...(token && { authorization: `Bearer ${token}` }),
      };
      return (
        await fetch(`${url}/api/${route}`, { method: 'POST', headers, body: JSON.stringify(body) })
      ).json();
    };
    const { id, code, secret } = await post('classrooms', { lesson: NOTED_LESSON, language });
    const [teacher, wall] = [await connectInstructor(url, code, secret), await connectScreen(url, code)];
    const student = await join(url, code, 'Ada');
    const view = () => teacher.all('slide').at(-1);

    for (;;) {
      await until('the slide is over', () => view() !== undefined && view().notes.next.does !== 'wait');
      const { notes, slide } = view();
      if (notes.next.does === 'end') break;
      const move = notes.next.does === 'skip-cards' ? 'skip-cards' : 'next';
      await teacher.raw('cue', {
        ref: newRef(),
        cue: { kind: 'slide', move, act: notes.act, from: slide.index },
      });
      await until(
        'the press has an effect',
        () => view().slide.index > slide.index || view().notes.next.does !== notes.next.does,
      );
    }
    const { key } = await post(`classrooms/${code}/story-link`, {}, student.token);
    const late = await join(url, code, 'Ben');

    const get = async (route: string, token: string | null) =>
      (
        await fetch(url + route, { headers: token === null ? {} : { authorization: `Bearer ${token}` } })
      ).text();
    async function everyReply(): Promise<string[]> {
      await until(
        'the story is ready',
        async () => !(await get(`/api/classes/${id}/story`, null)).includes('"preparing"'),
      );
      const replies: string[] = [];
      // The instructor's routes have tests of their own, and a wrong secret would get this address blocked.
      for (const { path: route, access } of ROUTES.filter(
        ({ method, access }) => method === 'GET' && access !== 'instructor',
      )) {
        const token = { student: student.token, 'story-link': key }[access] ?? null;
        replies.push(await get(route.replace(':code', code).replace(':id', id), token));
      }
      return [...replies, await get(`/api/classrooms/${code}/questions`, student.token)];
    }
    const during = await everyReply();
    await teacher.raw('everywhere', { ref: newRef(), command: { kind: 'end' } });
    await until(
      'the class is over',
      async () => JSON.parse(await get(`/api/classes/${id}/story`, null)).isOver,
    );

    expectOnlyPublic([during, await everyReply()]);
    expect(privateTextsIn([student.line.heard, late.line.heard, wall.heard])).toEqual([]);
    expect(JSON.stringify(student.line.heard)).toContain(NOTED_LESSON.words.slides.read.caption);
    expect(privateTextsIn(teacher.heard)).toContain(`PRIVATE say on read${language === 'fr' ? ' FR' : ''}`);
  },
);
