import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';
import { expect, onTestFinished, test } from 'vitest';
import { messages } from '#scripts/support/messages/plugin.ts';

const text = path.join(import.meta.dirname, '../../shared/text');
const runtime = path.dirname(path.dirname(createRequire(import.meta.url).resolve('@messageformat/runtime')));

const ENGLISH = `{
  cells: '{count, plural, one {# cell} other {# cells}}',
  greeting: 'Hello, <b>dear <name>{name}</name></b>.',
  untranslated: 'Only in English',
  bare: '{value}',
}`;
const GERMAN = `\uFEFFmsgctxt "text:bare"\r
msgid "{value}"\r
msgstr "„{value}“"\r

msgctxt "text:obsolete"
msgid "Obsolete"
msgstr "Veraltet"

msgctxt "text:untranslated"
msgid "An earlier English text"
msgstr "Ein früherer Text"

msgctxt "text:cells"
msgid "{count, plural, one {# cell} other {# cells}}"
msgstr ""
"{count, plural, one {# Feld} "
"other {# Felder}}"
`;

/** Builds a page with one catalogue and a German translation, as `npm run build` would. */
async function buildPage({ english = ENGLISH, german = GERMAN, englishOnly = false } = {}) {
  const root = mkdtempSync(path.join(tmpdir(), 'quorum-call-messages-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const source = path.join(root, 'client/src/text');
  mkdirSync(source, { recursive: true });
  const catalogue = `import { defineMessages } from './define-messages.ts';\nexport const t = defineMessages(${english});`;
  const exports = [
    './messages.ts',
    './languages.ts',
    path.join(text, 'catalogue.ts'),
    path.join(text, 'lists.ts'),
  ];
  writeFileSync(path.join(source, 'messages.ts'), catalogue);
  writeFileSync(path.join(source, 'languages.ts'), 'export const TRANSLATED_LANGUAGES = [];');
  mkdirSync(path.join(root, 'client/translations'));
  writeFileSync(path.join(root, 'client/translations/de.po'), german);
  writeFileSync(
    path.join(source, 'page.ts'),
    exports.map((file) => `export * from ${JSON.stringify(file)};`).join('\n'),
  );
  await build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [messages({ englishOnly })],
    resolve: {
      alias: [
        { find: /^@messageformat\/runtime$/, replacement: path.join(runtime, 'esm/runtime.js') },
        { find: '@messageformat/runtime/lib', replacement: path.join(runtime, 'esm') },
      ],
    },
    build: { lib: { entry: 'client/src/text/page.ts', formats: ['es'], fileName: 'page' } },
  });
  const files = readdirSync(path.join(root, 'dist'));
  return {
    filesWith: (word: string) =>
      files.filter((file) => readFileSync(path.join(root, 'dist', file), 'utf8').includes(word)),
    bundle: await import(pathToFileURL(path.join(root, 'dist/page.mjs')).href),
  };
}

test('a file alone adds a language, in a chunk of its own, and what it lacks falls back to English', async () => {
  const { bundle, filesWith } = await buildPage();
  expect(filesWith('Felder')).toEqual([expect.stringMatching(/^translation-de-/)]);
  expect(filesWith('new Function')).toEqual([]);
  const [{ tag, name, load }] = bundle.TRANSLATED_LANGUAGES;
  expect([tag, name]).toEqual(['de', 'Deutsch']);
  expect(bundle.t('cells', { count: 1200 })).toBe('1,200 cells');
  const { translation } = await load();
  bundle.setLanguageSource(() => ({ tag, translation }));
  expect(bundle.t('cells', { count: 1 })).toBe('1 Feld');
  expect(bundle.t('cells', { count: 1200 })).toBe('1.200 Felder');
  expect(bundle.formatList(['A', 'B'], 'or')).toBe('A oder B');
  expect(bundle.t('untranslated')).toBe('Only in English');
  expect(bundle.t('bare', { value: 1 })).toBe('„1“');
});

test('tags become parts, and tags in a value stay text', async () => {
  const { bundle, filesWith } = await buildPage({ englishOnly: true });
  const name = '<b>{name}</b>';
  expect(bundle.t('greeting', { name })).toBe(`Hello, dear ${name}.`);
  expect(bundle.t.parts('greeting', { name })).toEqual([
    { text: 'Hello, ', isBold: false, isName: false },
    { text: 'dear ', isBold: true, isName: false },
    { text: name, isBold: true, isName: true },
    { text: '.', isBold: false, isName: false },
  ]);
  expect(bundle.t('bare', { value: 0 })).toBe('0');
  expect(filesWith('Felder')).toEqual([]);
});

test.each([
  [{ english: `{ sum: 'a' + 'b' }` }, 'the message "sum" must be one quoted string'],
  [{ english: `{ open: '{count' }` }, 'messages.ts: the message "open" is not valid'],
  [{ german: '{ "cells": 3 }' }, 'de.po is not a valid PO file'],
  [{ german: GERMAN.replace('„{value}“', '{value') }, 'de.po: the message "bare" is not valid'],
])('a broken catalogue fails the build: %j', async (files, error) => {
  await expect(buildPage(files)).rejects.toThrow(error);
});
