import { readFileSync } from 'node:fs';
import path from 'node:path';
import { mo, po } from 'gettext-parser';
import { expect, test } from 'vitest';
import { untranslatedLines } from '#client/src/pages/editor/languages.ts';
import { exportPo, importPo } from '#client/src/pages/editor/translate/po-exchange.ts';
import { lineProblems } from '#shared/teaching/translation/line-problems.ts';
import { linesOf } from '#shared/teaching/translation/lines.ts';
import { builtIn } from './editor-support.ts';

const TITLE = builtIn(1).words.title;
const FRENCH = { [TITLE]: 'Le "chef" \\ élu\nd’un cœur', 'Nothing: not served': 'Une erreur répétée' };
const NOTHING = { imported: 0, replaced: 0, fuzzy: 0, outdated: 0, otherRegion: null };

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
    comments: { extracted: 'Title and question: Title\nAt most 120 characters.' },
  });
});

test('each entry gives the length at which its translation still fits', () => {
  const entries = Object.values(po.parse(exported).translations[draft().id]);
  const tooLong = (extra: number) => {
    const lines = entries.map(({ msgid, comments }) => {
      const max = Number(/At most (\d+) characters/.exec(comments.extracted)[1]);
      return [msgid, 'x'.repeat(max + extra)];
    });
    const problems = lineProblems(draft(), Object.fromEntries(lines));
    return new Set(problems.filter(({ problem }) => problem.includes('long')).map(({ line }) => line)).size;
  };
  expect([tooLong(0), tooLong(1)]).toEqual([0, entries.length]);
});

test.each([
  ['as it was exported', exported],
  ['with a byte order mark and CRLF', `\uFEFF${exported.replaceAll('\n', '\r\n')}`],
  ['in UTF-16', utf16(`\uFEFF${exported}`)],
  ['in big-endian UTF-16', utf16(`\uFEFF${exported}`).swap16()],
  ['with decomposed accents', exported.normalize('NFD')],
  [
    'with a no-break space in an original',
    exported.replace('msgid "Nothing: not served"', 'msgid "Nothing: not\u00A0served"'),
  ],
  ['with folded lines', po.compile(po.parse(exported), { foldLength: 20 })],
  ['for its usual region', exported.replace('Language: fr', 'Language: fr_FR')],
  ['without a header or contexts', exported.replace(/^.*?\n\n/s, '').replace(/^msgctxt.*\n/gm, '')],
  ['with obsolete entries', exported.replaceAll('#. ', '#, fuzzy\n#~ msgid "a"\n#~ msgstr "b"\n\n#. ')],
])('a file is read %s', (_, file) => {
  expect(imported(file)).toEqual({ ...NOTHING, imported: 2, lines: FRENCH });
});

test('only a translation that was different counts as replaced', () => {
  const lesson = draft({
    [TITLE]: 'Corrigé',
    'Nothing: not served': ` ${FRENCH['Nothing: not served']}`,
    red: 'rouge',
  });
  expect(imported(exported, lesson)).toMatchObject({ imported: 2, replaced: 1 });
  expect(imported(exported, lesson)).toMatchObject({ imported: 2, replaced: 0 });
});

function importAs(header: string, language: string) {
  const lesson = { ...builtIn(1), translations: { [language]: {} } };
  return importPo(lesson, language, Buffer.from(exported.replace('Language: fr', `Language: ${header}`)));
}

test.each([
  ['nb_NO', 'no', null],
  ['no', 'nb', null],
  ['iw_IL', 'he', null],
  ['tl', 'fil', null],
  ['zh_TW', 'zh-Hant', null],
  ['sr@latin', 'sr-Latn', null],
  ['sr_RS.UTF-8@latin', 'sr-Latn', null],
  ['uz@cyrillic', 'uz-Cyrl', null],
  ['de_DE@euro', 'de', null],
  ['pt', 'pt-PT', null],
  ['jp', 'ja', null],
  ['ja_JP', 'jp', null],
  ['', 'fr', null],
  ['Chinese', 'zh-Hant', null],
  ['Serbian', 'sr-Latn', null],
  ['fr_CA', 'fr', 'fr-CA'],
  ['pt_PT', 'pt-BR', 'pt-PT'],
])('a file in %j is imported as %s, with the other region %s', (header, language, otherRegion) => {
  expect(importAs(header, language)).toMatchObject({ imported: 2, otherRegion });
});

test.each([
  ['sr@latin', 'sr', 'in Serbian (Latin), not Serbian.'],
  ['sr', 'sr-Latn', 'in Serbian, not Serbian (Latin).'],
  ['nn_NO', 'nb', 'in Norwegian Nynorsk'],
  ['jp', 'fr', 'in Japanese, not French.'],
  ['German', 'fr', 'in German, not French.'],
])('a file in %s is refused for %s', (header, language, message) => {
  expect(() => importAs(header, language)).toThrow(message);
});

const entryWith = (text: string) => `msgid "Nothing: not served"\nmsgstr "${text}"\n`;

test.each(['«AMANHÃ»', 'AMANHÃ\u00A0de manhã', '«Ã»', '„Gruß“', '«\u00A0café\u00A0»', '«CAFÉ»…', '”PÅ”'])(
  '%s is not garbled',
  (text) => expect(imported(entryWith(text)).lines).toEqual({ 'Nothing: not served': text }),
);

test.each(['Sûr', 'Só', 'à', 'błąd', 'ошибка', 'エラー', 'خطأ'])(
  '%s is garbled when read as Latin-1',
  (text) => {
    expect(() => imported(Buffer.from(entryWith(text)).toString('latin1'))).toThrow('line 2 has garbled');
  },
);

test('an edited line is exported as fuzzy, and a fuzzy or empty entry changes nothing', () => {
  const edited = draft(FRENCH);
  edited.words.title = `${TITLE} again`;
  const file = exportPo(edited, 'fr');
  expect(file).toContain(`#, fuzzy\n#| msgid "${TITLE}"`);
  edited.translations.fr = { red: 'rouge' };
  expect(imported(file, edited)).toMatchObject({ imported: 1, fuzzy: 1 });
  expect(edited.translations.fr).toEqual({
    red: 'rouge',
    'Nothing: not served': FRENCH['Nothing: not served'],
  });
});

test('a file from before an edit keeps that line’s translation for review', () => {
  const edited = { ...draft(), id: 'renamed' };
  edited.words.title = 'Another title';
  expect(imported(exported, edited)).toEqual({ ...NOTHING, imported: 1, outdated: 1, lines: FRENCH });
});

test('of a file with several lessons, this one’s entries are read', () => {
  const file = readFileSync(path.join(import.meta.dirname, '../../shared/lessons/translations/de.po'));
  const lesson = { ...builtIn(23), id: 'mine', translations: { de: {} } };
  importPo(lesson, 'de', file);
  expect(untranslatedLines(lesson, 'de')).toEqual([]);
});

const withError = (line: string) => exported.replace('msgstr "Une erreur répétée"', line);

test.each([
  [/is not valid UTF-8 \(see line \d+\)/, Buffer.from(exported, 'latin1')],
  [/UTF-16 without a byte order mark/, utf16(exported).swap16()],
  [/line \d+ has garbled characters/, Buffer.from(exported).toString('latin1')],
  [/in German, not French/, exported.replace('Language: fr', 'Language: de')],
  [/belong to another lesson/, exportPo(draft({ red: 'rouge' }, 5), 'fr')],
  [/a compiled \.mo file\. Choose the \.po file/, mo.compile(po.parse(exported))],
  [/no entries/, ''],
  [/line 1 is not valid/, '{ "id": "a lesson file" }'],
  [/straight quotation marks/, withError('msgstr "Une "erreur""')],
  [/unknown escape \\q/, withError('msgstr "a\\q"')],
  [/needs one msgid and one msgstr/, withError('')],
  [
    /"Nothing: not served" is translated twice/,
    `${exported}\nmsgctxt "${draft().id}"\nmsgid "Nothing: not served"\nmsgstr "Faute"`,
  ],
])('a file is refused with %s', (message, file) => {
  const lesson = draft({ red: 'rouge' });
  expect(() => imported(file, lesson)).toThrow(message);
  expect(lesson.translations.fr).toEqual({ red: 'rouge' });
});
