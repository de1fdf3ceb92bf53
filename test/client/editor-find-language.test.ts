import { expect, test } from 'vitest';
import { englishName } from '#client/src/pages/editor/languages.ts';
import { findTypedLanguage } from '#client/src/pages/editor/translate/find-language.ts';
import { isSameLanguage } from '#client/src/pages/editor/translate/language-codes.ts';
import { commonLanguages } from '#shared/text/language-names.ts';

const find = (text: string) => findTypedLanguage(text, ['de', 'en_US@posix']);

test('every name that the form suggests is accepted', async () => {
  const tags = commonLanguages();
  expect(tags.length).toBeGreaterThan(100);
  expect(await Promise.all(tags.map((tag) => find(englishName(tag))))).toEqual(tags);
});

test.each([
  ['Traditional Chinese', 'zh-Hant'],
  ['chinese (traditional)', 'zh-Hant'],
  ['繁體中文', 'zh-Hant'],
  ['Portuguese, Brazilian', 'pt-BR'],
  ['portugues (brasil)', 'pt-BR'],
  ['Filipino', 'fil'],
  ['FRANCAIS', 'fr'],
  ['Französisch', 'fr'],
  ['日本語', 'ja'],
  ['TÜRKÇE', 'tr'],
  ["o'zbek", 'uz'],
  ['Farsi', 'fa'],
  ['Mandarin', 'zh'],
  ['Canadian French', 'fr-CA'],
  ['Flemish', 'nl-BE'],
  ['Uzbek (Cyrillic)', 'uz-Cyrl'],
  [englishName('zh-Hant-HK'), 'zh-Hant-HK'],
  ['Hawaiian', 'haw'],
  ['sr@latin', 'sr-Latn'],
  ['iw', 'he'],
  ['se-NO', 'se-NO'],
  ...['ar', 'ca', 'no', 'sv', 'ta', 'uk'].map((tag) => [tag, tag]),
])('%s is %s', async (text, tag) => {
  expect(await find(text)).toBe(tag);
});

test('the page responds again and again while an unknown name is looked up', async () => {
  let isDone = false;
  let turns = 0;
  void find('Xyzzy').then(() => (isDone = true));
  for (; !isDone; turns++) await new Promise((resolve) => setTimeout(resolve));
  expect(turns).toBeGreaterThan(10);
});

test.each([
  ['jp', ['ja']],
  ['JP-jp', ['ja']],
  ['cn', ['zh-Hans']],
  ['ua', ['uk']],
  ['gr', ['el']],
  ['dk', ['da']],
  ['cz', ['cs']],
  ['se', ['sv', 'se']],
  ['kr', ['ko', 'kr']],
  ['br', ['pt-BR', 'br']],
  ['tw', ['zh-Hant', 'ak']],
  ['en-EN', ['en', 'en-EN']],
  ['Japan', ['ja']],
  ['русский язык', ['ru']],
  ['xx', []],
  ['und', []],
  ['?', []],
  [' ', []],
])('the form objects to %j, and offers %j', async (text, choices) => {
  expect(await find(text)).toEqual({ message: expect.stringContaining(text.trim()), choices });
});

test.each([
  ['no', 'nb', true],
  ['zh-TW', 'zh-Hant', true],
  ['zh', 'zh-Hans', true],
  ['zh-HK', 'zh-Hant', false],
  ['pt', 'pt-BR', false],
  ['sr', 'sr-Latn', false],
])('%s and %s share one translation: %s', (first, second, expected) => {
  expect(isSameLanguage(first, second)).toBe(expected);
});
