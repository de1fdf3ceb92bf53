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

test.each([
  ['pt-BR', 'en,pt,pt-BR', 'pt-BR'],
  ['nb-NO', 'en,no', 'no'],
  ['no', 'en,nb', 'nb'],
  ['nb-NO', 'no,nb', 'nb'],
  ['nn-NO', 'en,nb', 'en'],
  ['iw-IL', 'en,he', 'he'],
  ['he', 'en,iw', 'iw'],
  ['fil-PH', 'en,tl', 'tl'],
  ['in', 'en,id', 'id'],
  ['zh-TW', 'zh-Hans,zh-HK,zh-Hant', 'zh-Hant'],
  ['zh-Hant', 'zh-CN,zh-TW', 'zh-TW'],
  ['jp', 'en,jp', 'jp'],
])('a browser that prefers %s and is offered %s gets %s', (preferred, offered, expected) => {
  expect(matchLanguage([preferred], offered.split(','))).toBe(expected);
});
