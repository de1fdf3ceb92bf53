import { expect, test } from 'vitest';
import { matchLanguage } from '#shared/text/match-language.ts';

const OFFERED = ['en', 'de', 'es', 'zh-Hans'];

test.each([
  ['es-MX,es,en', 'es'],
  ['es-419', 'es'],
  ['de-AT', 'de'],
  ['zh-CN,zh', 'zh-Hans'],
  ['zh-SG', 'zh-Hans'],
  ['zh', 'zh-Hans'],
  ['zh-Hans-HK', 'zh-Hans'],
  ['zh-TW,zh,en-US', 'en'],
  ['zh-Hant', 'en'],
  ['zh-HK,zh-CN', 'zh-Hans'],
  ['en-GB,de', 'en'],
  ['ca,es', 'es'],
  ['fr', 'en'],
  ['en_US@posix,de', 'de'],
  ['', 'en'],
])('a browser that prefers %j gets %s', (preferred, expected) => {
  expect(matchLanguage(preferred.split(','), OFFERED)).toBe(expected);
});

test('a regional translation is preferred in its region', () => {
  expect(matchLanguage(['pt-BR'], ['en', 'pt', 'pt-BR'])).toBe('pt-BR');
});
