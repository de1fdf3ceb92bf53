import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { translatedLanguages, translationPath } from '#server/platform/translations/translation-files.ts';

function clientWith(...names: string[]): string {
  const client = mkdtempSync(path.join(tmpdir(), 'quorum-call-translations-'));
  onTestFinished(() => rmSync(client, { recursive: true }));
  mkdirSync(path.join(client, 'translations'));
  for (const name of names) writeFileSync(path.join(client, 'translations', name), '');
  return client;
}

test('a file with gettext’s spelling of a language is found under its tag', () => {
  const client = clientWith('pt_BR.po', 'pt_BR.mo', '._pt_BR.po', 'de.po');
  expect(translatedLanguages(client)).toEqual(['de', 'pt-BR']);
  expect(path.basename(translationPath(client, 'pt-BR'))).toBe('pt_BR.po');
});

test('the error names a file that is for no language, or for the same as another', () => {
  expect(() => translatedLanguages(clientWith('sr@latin.po'))).toThrow(/sr@latin\.po .* such as fr\.po/);
  expect(() => translatedLanguages(clientWith('pt-BR.po', 'pt_BR.po'))).toThrow(/pt-BR\.po and .*pt_BR\.po/);
});
