import { readFileSync } from 'node:fs';
import path from 'node:path';
import { po } from 'gettext-parser';
import { expect, test } from 'vitest';
import { untranslatedLines } from '#client/src/pages/editor/languages.ts';
import { exportPo, importPo } from '#client/src/pages/editor/translate/po-exchange.ts';
import { linesOf } from '#shared/teaching/translation/lines.ts';
import { builtIn } from './editor-support.ts';

const TITLE = builtIn(1).words.title;
const FRENCH = { [TITLE]: 'Le "chef" \\ élu\nd’un cœur', 'An error': 'Une erreur répétée' };

const draft = (fr = {}, number = 1) => ({ ...builtIn(number), translations: { fr: { ...fr } } });
const exported = exportPo(draft(FRENCH), 'fr');
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

function imported(file: string | Uint8Array, lesson = draft()) {
  const counts = importPo(lesson, 'fr', typeof file === 'string' ? Buffer.from(file) : file);
  return { ...counts, lines: lesson.translations.fr };
}

test('gettext’s parser finds every line of the lesson in an export', () => {
  const { headers, translations } = po.parse(exported, { validation: true });
  const entries = translations[draft().id];
  expect(headers['Language']).toBe('fr');
  expect(Object.keys(entries).sort()).toEqual(
    linesOf(draft())
      .map(({ text }) => text)
      .sort(),
  );
  expect(entries[TITLE]).toMatchObject({
    msgstr: [FRENCH[TITLE]],
    comments: { extracted: 'Title and question: Title' },
  });
});

test.each([
  ['as it was exported', exported],
  ['with a byte order mark and CRLF', `\uFEFF${exported.replaceAll('\n', '\r\n')}`],
  ['in UTF-16', utf16(`\uFEFF${exported}`)],
  ['in big-endian UTF-16 without a mark', utf16(exported).swap16()],
  ['with decomposed accents', exported.normalize('NFD')],
  ['with folded lines', po.compile(po.parse(exported), { foldLength: 20 })],
  ['for a region', exported.replace('Language: fr', 'Language: fr_CA')],
  ['without a header or contexts', exported.replace(/^.*?\n\n/s, '').replace(/^msgctxt.*\n/gm, '')],
  ['with obsolete entries', exported.replaceAll('#. ', '#, fuzzy\n#~ msgid "a"\n#~ msgstr "b"\n\n#. ')],
])('a file is read %s', (_, file) => {
  expect(imported(file)).toEqual({ imported: 2, fuzzy: 0, outdated: 0, lines: FRENCH });
});

test('an edited line is exported as fuzzy, and a fuzzy or empty entry changes nothing', () => {
  const edited = draft(FRENCH);
  edited.words.title = `${TITLE} again`;
  const file = exportPo(edited, 'fr');
  expect(file).toContain(`#, fuzzy\n#| msgid "${TITLE}"`);
  edited.translations.fr = { red: 'rouge' };
  expect(imported(file, edited)).toMatchObject({ imported: 1, fuzzy: 1 });
  expect(edited.translations.fr).toEqual({ red: 'rouge', 'An error': FRENCH['An error'] });
});

test('a file from before an edit keeps that line’s translation for review', () => {
  const edited = { ...draft(), id: 'renamed' };
  edited.words.title = 'Another title';
  expect(imported(exported, edited)).toEqual({ imported: 1, fuzzy: 0, outdated: 1, lines: FRENCH });
});

test('of a file with several lessons, this one’s entries are read', () => {
  const file = readFileSync(path.join(import.meta.dirname, '../../shared/lessons/translations/de.po'));
  const lesson = { ...builtIn(23), id: 'mine', translations: { de: {} } };
  importPo(lesson, 'de', file);
  expect(untranslatedLines(lesson, 'de')).toEqual([]);
});

const withError = (line: string) => exported.replace('msgstr "Une erreur répétée"', line);

test.each([
  [/saved as Windows-1252 .*line \d+.*Save it as UTF-8/, Buffer.from(exported, 'latin1')],
  [/saved as ISO-8859-15/, Buffer.from(exported.replace('UTF-8', 'ISO-8859-15'), 'latin1')],
  [/line \d+ has garbled characters/, Buffer.from(exported).toString('latin1')],
  [/in German, not French/, exported.replace('Language: fr', 'Language: de')],
  [/belong to another lesson/, exportPo(draft({ red: 'rouge' }, 5), 'fr')],
  [/no entries/, ''],
  [/line 1 is not valid/, '{ "id": "a lesson file" }'],
  [/straight quotation marks/, withError('msgstr "Une "erreur""')],
  [/unknown escape \\q/, withError('msgstr "a\\q"')],
  [/needs one msgid and one msgstr/, withError('')],
  [
    /"An error" is translated twice/,
    `${exported}\nmsgctxt "${draft().id}"\nmsgid "An error"\nmsgstr "Faute"`,
  ],
])('a file is refused with %s', (message, file) => {
  const lesson = draft({ red: 'rouge' });
  expect(() => imported(file, lesson)).toThrow(message);
  expect(lesson.translations.fr).toEqual({ red: 'rouge' });
});
