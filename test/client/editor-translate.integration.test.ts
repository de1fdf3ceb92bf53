import { fireEvent, render, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { lessonInFragment } from '#client/src/features/lesson-picker/links.ts';
import DraftEditor from '#client/src/pages/editor/DraftEditor.svelte';
import { deleteDraft, loadDraft } from '#client/src/pages/editor/drafts/draft-store.ts';
import { draftFromBuiltIn, draftFromFile } from '#client/src/pages/editor/drafts/new-draft.ts';
import { groupLines } from '#client/src/pages/editor/translate/line-groups.ts';
import { CATALOGUE } from '#client/src/features/lesson-picker/catalogue.ts';
import { linesOf } from '#shared/teaching/translation/lines.ts';
import { builtIn, InlineWorker } from './editor-support.ts';

const { title: TITLE } = builtIn(1).words;
const TOTAL = linesOf(builtIn(1)).length;

let id = '';
beforeEach(() => void vi.stubGlobal('Worker', InlineWorker));
afterEach(() => deleteDraft(id));

const stored = () => JSON.parse(loadDraft(id) ?? '');
const press = (name: string | RegExp) => fireEvent.click(screen.getByText(name));
const type = (field: HTMLElement, value: string) => fireEvent.input(field, { target: { value } });
const fieldBeside = (line: string) =>
  screen.getByText(line, { selector: '.original' }).nextElementSibling as HTMLTextAreaElement;

function open(changes: object = {}): void {
  const file = { ...builtIn(1), ...changes };
  id = draftFromBuiltIn(file);
  render(DraftEditor, { id, json: loadDraft(id) ?? '' });
}

async function translate(): Promise<void> {
  await fireEvent.click(screen.getByLabelText('Translate'));
  await screen.findByText('Languages');
}

async function enter(label: RegExp, text: string): Promise<void> {
  const field = screen.getByLabelText<HTMLInputElement>(label);
  await type(field, text);
  await fireEvent.submit(field.form);
}

test('every line of every built-in lesson is listed once, under a label that is not its place in the file', () => {
  for (const { file } of CATALOGUE) {
    const lines = groupLines(file).flatMap((group) => group.lines);
    expect(lines.map(({ text }) => text).sort()).toEqual(
      linesOf(file)
        .map(({ text }) => text)
        .sort(),
    );
    expect(lines.filter(({ label }) => /words\.|undefined/.test(label))).toEqual([]);
  }
});

test('the editor shows which part of a question, and of its translation, becomes the headline', async () => {
  const question = 'B writes green, and then A reads. What does A get?';
  const translation = 'B हरा लिखता है, फिर A पढ़ता है। नेटवर्क कटा हुआ है। A को क्या मिलता है?';
  const headlines = () => [...document.querySelectorAll('[data-headline] b')].map((one) => one.textContent);
  open({ words: { ...builtIn(1).words, question }, translations: { hi: { [question]: translation } } });
  await screen.findByText('Ready to teach.');
  await press(question);
  expect(screen.getByLabelText('The slide on the wall').querySelector('h2').textContent).toBe(
    'What does A get?',
  );
  await translate();
  expect(headlines()).toEqual(['A को क्या मिलता है?']);
});

test('languages are added by name or tag, and a country’s code is explained', async () => {
  open();
  await translate();
  await enter(/^Add a language/, 'jp');
  expect(screen.getByRole('alert').textContent).toContain('Japan');
  expect(stored().translations).toBeUndefined();
  await press('Use Japanese (ja)');
  expect(screen.queryByRole('alert')).toBeNull();
  for (const text of ['pt_BR', ' FR ', 'Français', 'Norwegian', 'nb', 'Arabic'])
    await enter(/^Add a language/, text);
  expect(Object.keys(stored().translations)).toEqual(['ja', 'pt-BR', 'fr', 'no', 'ar']);
  const field = fieldBeside(TITLE);
  expect([field.getAttribute('lang'), field.getAttribute('dir')]).toEqual(['ar', 'rtl']);

  await enter(/written in/, 'fr');
  expect(screen.getByRole('alert').textContent).toContain('has a translation into French');
  await enter(/written in/, 'Dutch');
  expect(stored().language).toBe('nl');
});

test('a slow look-up is dropped if the teacher has typed another name meanwhile', async () => {
  open();
  await translate();
  await enter(/^Add a language/, 'Acehnese');
  await enter(/^Add a language/, 'Hawaiian');
  await expect.poll(() => stored().translations?.haw, { timeout: 30_000 }).toBeDefined();
  expect(Object.keys(stored().translations)).toEqual(['haw']);
});

test('a draft in languages that do not exist opens whole, and can be taught', async () => {
  const languages = { language: 'cn', translations: { jp: { [TITLE]: 'リーダー' } } };
  open(languages);
  await translate();
  expect(fieldBeside(TITLE).value).toBe('リーダー');
  await screen.findByText('Ready to teach.');
  expect(stored()).toMatchObject(languages);
});

test('a file with a malformed tag is not opened', () => {
  expect(() => draftFromFile({ ...builtIn(1), translations: { pt_BR: {} } })).toThrow('Write pt-BR');
});

test('a typed line is stored, counted and played, and a removed language comes back with Undo', async () => {
  open({ translations: { fr: { 'Nothing: not served': 'Une erreur' } } });
  await translate();
  await fireEvent.click(screen.getByLabelText('Show only untranslated lines'));
  expect(screen.queryByText('Nothing: not served', { selector: '.original' })).toBeNull();
  await type(fieldBeside(TITLE), 'Le chef');
  expect(fieldBeside(TITLE).value).toBe('Le chef');
  screen.getByText(new RegExp(`^${TOTAL - 2} of ${TOTAL} lines are left`));
  const translations = { fr: { 'Nothing: not served': 'Une erreur', [TITLE]: 'Le chef' } };
  expect(stored().translations).toEqual(translations);

  await screen.findByText('Ready to teach.');
  await fireEvent.click(screen.getByText('Share', { selector: 'button *' }));
  const { hash } = new URL(screen.getByText('Play alone').closest('a').href);
  expect(hash).toMatch(/^#lang=fr&/);
  expect(lessonInFragment(hash)).toMatchObject({ translations });

  await press('Remove French');
  expect(stored().translations).toBeUndefined();
  await press('Undo');
  expect(fieldBeside(TITLE).value).toBe('Le chef');
});

test('the translation of an edited line is offered for review, and that of a removed line is listed', async () => {
  open({ translations: { fr: { [TITLE]: 'Le chef', 'Xyzzy quux': 'Disparu' } } });
  await type(screen.getByLabelText('Title'), `${TITLE}, again`);
  await press(`French: ${TOTAL} lines to translate`);
  await screen.findByText('Disparu');
  const row = within(fieldBeside(`${TITLE}, again`).parentElement.parentElement);
  row.getByText('Le chef');
  await fireEvent.click(row.getByText('Use this translation'));
  await press('Discard all');
  expect(stored().translations.fr).toEqual({ [`${TITLE}, again`]: 'Le chef' });
});

test('a copy of a core lesson takes the built-in translation of the lines that are left', async () => {
  open({ translations: { de: { [TITLE]: 'Mein Titel' } } });
  await translate();
  await fireEvent.click(await screen.findByText('Use the built-in translation'));
  screen.getByText(`All ${TOTAL} lines are translated.`);
  expect(stored().translations.de).toMatchObject({
    [TITLE]: 'Mein Titel',
    'Nothing: not served': 'Nichts: nicht bedient',
  });
});

test('a problem in a translation blocks the lesson, and a dropped node only warns', async () => {
  const { question } = builtIn(1).words;
  open({ translations: { de: {}, fr: { [TITLE]: 'x'.repeat(121), [question]: 'Quoi ?' } } });
  await screen.findByText(/French translation: the translation of .* is 121 characters long/);
  await press('Show me');
  await screen.findByText('The translation is 121 characters long. Shorten it to 120 or fewer.');
  await type(fieldBeside(TITLE), 'Le chef');
  await screen.findByText('Ready to teach.');
  screen.getByText(/^The original has n\d.*, and the translation does not/);
});

test('a .po file is imported, or refused with its name', async () => {
  open({ translations: { fr: {} } });
  await translate();
  const choose = (encoding: BufferEncoding) => {
    const bytes = Buffer.from('msgid "Nothing: not served"\nmsgstr "Un échec"\n', encoding);
    const files = [new File([bytes], 'fr.po')];
    return fireEvent.change(screen.getByLabelText('Import .po'), { target: { files } });
  };
  await choose('latin1');
  await screen.findByText(/^Couldn’t import fr.po: it is not valid UTF-8 \(see line 2\)/);
  await choose('utf8');
  await screen.findByText('Imported 1 line from fr.po.');
  expect(fieldBeside('Nothing: not served').value).toBe('Un échec');
});

test('an import says what it replaced and names another region, and Undo takes it back', async () => {
  open({ translations: { 'pt-BR': {} } });
  await translate();
  await type(fieldBeside('Nothing: not served'), 'Corrigido');
  const files = [
    new File(['msgid ""\nmsgstr "Language: pt_PT"\nmsgid "Nothing: not served"\nmsgstr "Erro"'], 'pt.po'),
  ];
  await fireEvent.change(screen.getByLabelText('Import .po'), { target: { files } });
  const { textContent } = await screen.findByText(/^Imported 1 line/);
  expect(textContent).toContain('is in European Portuguese, but was imported as Brazilian Portuguese.');
  expect(textContent).toContain('This replaced 1 existing translation.');
  expect(fieldBeside('Nothing: not served').value).toBe('Erro');
  await press('Undo');
  expect(fieldBeside('Nothing: not served').value).toBe('Corrigido');
  expect(screen.queryByText(/^Imported/)).toBeNull();
});
