import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { languageInFragment } from '#client/src/features/lesson-picker/link-parameters.ts';
import { parseAddress } from '#client/src/pages/solo/address.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { SoloTab } from '../solo/solo-tab.ts';
import { listFixtures } from '../support/fixture-files.ts';
import { fixturesOf, readJson, releasesSince } from './fixtures.ts';

describe.each(releasesSince('0.10.0'))('from version %s', (version) => {
  const FIXTURES = fixturesOf(version);

  function openLink(name: string) {
    const url = new URL(readJson(FIXTURES, 'language-links.json')[name], 'http://classroom.test');
    return { ...parseAddress(url), language: languageInFragment(url.hash) };
  }

  test('lesson files are read with their translations', () => {
    const folder = path.join(FIXTURES, 'translated-lessons');
    const downloads = listFixtures(folder).map((name) => readJson(folder, name));
    const files = [...downloads, readJson(FIXTURES, 'teacher-lesson.json')];
    expect(files.flatMap(({ translations }) => Object.keys(translations))).toEqual(['zh-Hans', 'de', 'fr']);
    for (const file of files) expect(parseLesson(file)).toMatchObject(file);
  });

  test('a slide link keeps its language', () => {
    expect(openLink('slide')).toEqual({
      kind: 'deck',
      lesson: '05-both-said-yes',
      slide: 'writes',
      language: 'zh-Hans',
    });
  });

  test('a homework link opens a teacher’s lesson in its own translation', async () => {
    const { kind, lesson, language } = openLink('ownHomework');
    expect(kind).toBe('homework');
    const tab = await SoloTab.open({ lesson, language });
    expect(tab.slide.lesson).toMatchObject({ title: 'Une seule copie', language: 'fr' });
  });
});
