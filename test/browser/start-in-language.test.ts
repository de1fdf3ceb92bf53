import { expect, test } from 'vitest';
import { request } from '../support/api.ts';
import { SteppedStage } from '../support/browser-stepped.ts';

const stage = new SteppedStage();
const origin = () => `http://127.0.0.1:${stage.server.port}`;

const TRANSLATED = 'Schreiben auf beiden Seiten einer Partition';

test('a German teacher opens a class with an English lesson, and the next one is German', async () => {
  const page = await stage.newPage({ locale: 'de-AT' });
  await page.goto(`${origin()}/lessons`);
  const english = page.getByRole('listitem').filter({ hasText: 'Choosing a cluster size' });
  await english.getByText('Nicht übersetzt: auf Englisch').waitFor();
  await english.getByRole('button').click();

  // The console is in the running lesson's language.
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('button', { name: 'Another round or lesson…' }).click();
  await page.getByRole('button', { name: 'Writing on both sides of a partition: Start' }).click();
  await page.getByRole('heading', { name: TRANSLATED, level: 1 }).waitFor();
});

test('a live round that a German teacher opens is German on the console', async () => {
  const page = await stage.newPage({ locale: 'de-AT' });
  await page.goto(`${origin()}/lessons`);
  await page.getByRole('listitem').getByRole('button').first().click();
  await page.waitForURL(/console/);
  await page.getByRole('button', { name: 'Menü' }).waitFor();
});

test('programs learn which languages a lesson has, and get a translation only if they ask', async () => {
  const get = async (path: string) => (await request(origin(), `GET /api/lessons${path}`)).body;
  const { lessons } = await get('');
  const languagesOf = (id: string) => lessons.find((lesson) => lesson.id === id).languages;
  expect(languagesOf('05-both-said-yes')).toEqual(['en', 'de', 'es', 'zh-Hans']);
  expect(languagesOf('02-fourth-server')).toEqual(['en']);

  const { translations, ...file } = await get('/05-both-said-yes?language=de');
  expect(translations.de[file.words.title]).toBe(TRANSLATED);
  expect(await get('/05-both-said-yes')).toEqual(file);
  expect(await get('/02-fourth-server?language=de')).not.toHaveProperty('translations');
});
