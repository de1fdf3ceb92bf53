import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  entriesOf,
  formatTranslation,
  readTranslation,
  translatedMessages,
} from '#server/platform/translations/translation-files.ts';
import { catalogueEntries, updateScreens } from '#scripts/support/translations/screen-entries.ts';

const GERMAN = `
# A reviewer's note
msgctxt "wall:kept"
msgid "Cut"
msgstr "Trennen"

msgctxt "console:moved"
msgid "Heal"
msgstr "Verbinden"

msgctxt "wall:changed"
msgid "One cell"
msgstr "Ein Feld"

msgctxt "wall:removed"
msgid "Obsolete"
msgstr "Veraltet"
`;

test('an update keeps translations and notes, and holds back those whose English has changed', () => {
  const root = mkdtempSync(path.join(tmpdir(), 'quorum-call-translations-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const catalogue = path.join(root, 'client/src/wall/messages.ts');
  const file = path.join(root, 'de.po');
  const english = { kept: 'Cut', renamed: 'Heal', changed: 'Two cells', added: 'Say "yes"', equal: 'Cut' };
  mkdirSync(path.dirname(catalogue), { recursive: true });
  writeFileSync(catalogue, `import 'x';\nexport const t = defineMessages(${JSON.stringify(english)});`);
  writeFileSync(file, GERMAN);

  writeFileSync(
    file,
    formatTranslation(updateScreens(readTranslation(file), catalogueEntries(catalogue, 'wall'))),
  );

  const updated = readTranslation(file);
  const comments = { extracted: 'wall' };
  expect(translatedMessages(updated, catalogue, english)).toEqual({ kept: 'Trennen', renamed: 'Verbinden' });
  expect(entriesOf(updated)).toEqual([
    {
      msgctxt: 'wall:kept',
      msgid: 'Cut',
      msgstr: ['Trennen'],
      comments: { ...comments, translator: "A reviewer's note" },
    },
    { msgctxt: 'wall:renamed', msgid: 'Heal', msgstr: ['Verbinden'], comments },
    {
      msgctxt: 'wall:changed',
      msgid: 'Two cells',
      msgstr: ['Ein Feld'],
      comments: { ...comments, flag: 'fuzzy', previous: 'msgid "One cell"' },
    },
    { msgctxt: 'wall:added', msgid: 'Say "yes"', msgstr: [''], comments },
    { msgctxt: 'wall:equal', msgid: 'Cut', msgstr: [''], comments },
  ]);
});

const ACCENTED = 'msgctxt "wall:close"\nmsgid "Close"\nmsgstr "Schließen"\n';
const withCharset = (charset: string) =>
  `msgid ""\nmsgstr "Content-Type: text/plain; charset=${charset}\\n"\n\n${ACCENTED}`;

function savedAs(bytes: Buffer): string {
  const root = mkdtempSync(path.join(tmpdir(), 'quorum-call-translations-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const file = path.join(root, 'de.po');
  writeFileSync(file, bytes);
  return file;
}

test.each([
  ['is not valid UTF-8 (see line 6)', Buffer.from(withCharset('ISO-8859-15'), 'latin1')],
  ['is binary, or UTF-16 without a byte order mark', Buffer.from(ACCENTED, 'utf16le').swap16()],
])('a file that %s is refused', (message, bytes) => {
  expect(() => readTranslation(savedAs(bytes))).toThrow(`de.po ${message}`);
});

test.each(['utf8', 'utf16le'] as const)(
  '%s is read with a byte order mark, whatever the header declares',
  (encoding) => {
    const file = savedAs(Buffer.from(`\uFEFF${withCharset('ISO-8859-1')}`, encoding));
    expect(entriesOf(readTranslation(file)).map(({ msgstr }) => msgstr)).toEqual([['Schließen']]);
  },
);
