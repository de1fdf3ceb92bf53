import { fireEvent, render, screen, within } from '@testing-library/svelte';
import { zipSync } from 'fflate';
import { afterEach, describe, expect, test, vi } from 'vitest';
import Results from '../../client/src/pages/solo/homework/Results.svelte';
import { HomeworkProgress } from '../../client/src/pages/solo/homework/progress.svelte.ts';
import { readSubmissions } from '../../client/src/pages/solo/homework/read-results.ts';
import { resultsCsv, tabulate } from '../../client/src/pages/solo/homework/results-table.ts';

const lesson = (id: string, ...marks: boolean[]) => ({
  id,
  title: `Lesson ${id}`,
  isFinished: marks.length === 2,
  questions: marks.map((isRight, i) => ({ text: `Question ${i}`, answer: isRight ? 'yes' : 'no', isRight })),
});
const result = (name: string, browser: string, hour: number, ...lessons) => ({
  format: 'quorum-call-homework',
  version: 1,
  name,
  browser,
  savedAt: new Date(Date.UTC(2026, 8, 1, hour)).toISOString(),
  lessons,
});
const zoe = result('Zoë', 'z', 8, lesson('a', true, false));
const text = JSON.stringify(zoe, null, 2);
const read = (content: string | Uint8Array, name = 'file.json') => readSubmissions(new File([content], name));
const zip = (files: Record<string, string>) =>
  zipSync(
    Object.fromEntries(Object.entries(files).map(([name, one]) => [name, new Uint8Array(Buffer.from(one))])),
  );

describe('a result file', () => {
  test.each([
    ['as saved', text],
    ['with a BOM and CRLF', `\uFEFF${text.replaceAll('\n', '\r\n')}`],
    ['in UTF-16', Buffer.from(`\uFEFF${text}`, 'utf16le')],
    ['in UTF-16 without a BOM', Buffer.from(text, 'utf16le')],
    ['in big-endian UTF-16', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
    ['in Windows-1252', Buffer.from(text, 'latin1')],
  ])('is read %s', async (_, content) => {
    expect(await read(content, 'renamed.txt')).toEqual([{ file: 'renamed.txt', result: zoe }]);
  });

  test('is found in a course site’s archive, beside other files', async () => {
    const archive = zip({ 'Zoe_17/a.json': text, '__MACOSX/Zoe_17/._a.json': 'x', 'Al_3/a.pdf': '%PDF-1.7' });
    expect(await read(archive, 'all.zip')).toEqual([
      { file: 'all.zip/Zoe_17/a.json', result: zoe },
      { file: 'all.zip/Al_3/a.pdf', result: null, problem: expect.stringContaining('document') },
    ]);
  });

  test.each([
    ['', 'empty'],
    [text.slice(0, 200), 'incomplete'],
    [JSON.stringify({ ...zoe, lessons: 'all' }), 'edited'],
    [JSON.stringify({ ...zoe, savedAt: 'today' }), 'edited'],
    [JSON.stringify({ ...zoe, version: 2 }), 'newer version'],
    [JSON.stringify({ id: 'mine', script: {} }), 'lesson file'],
    ['null', 'not a result file'],
    [new Uint8Array([0x89, 0x50, 0x4e, 0x47]), 'not a result file'],
    [zip({ '[Content_Types].xml': '<a/>' }), 'document'],
    [zip({ 'a.json': text }).slice(0, 60), 'damaged'],
    [zip({ 'a.json': ' '.repeat(2 ** 20 + 1) }), 'too large'],
  ])('case %# is refused with its cause', async (content, cause) => {
    expect(await read(content)).toMatchObject([{ result: null, problem: expect.stringContaining(cause) }]);
  });
});

describe('the teacher’s table', () => {
  test('combines one student’s files in any order, and their first answers stand', () => {
    const later = result('zoë', 'z', 9, lesson('a', false, true), lesson('b', true));
    const table = tabulate([later, zoe, zoe]);
    expect(table).toEqual(tabulate([zoe, zoe, later]));
    expect(table).toMatchObject({
      duplicates: 1,
      rows: [{ finished: 1, right: 2, of: 3, notes: ['2 files combined'] }],
    });
    expect(table.rows[0].marks.map(({ isRight }) => isRight)).toEqual([true, false, true]);
  });

  test('keeps namesakes apart, and points out a copied file', () => {
    const { rows } = tabulate([zoe, { ...zoe, browser: 'other' }, { ...zoe, name: 'Al' }]);
    expect(rows.map(({ name, notes }) => `${name}: ${notes.join('; ')}`)).toEqual([
      'Al: Same browser as Zoë',
      'Zoë: Same name as another row, from a different browser; Same browser as Al',
      'Zoë: Same name as another row, from a different browser',
    ]);
  });

  test('keeps a name as text in the CSV file, and leaves unreached questions empty', () => {
    const csv = resultsCsv(tabulate([zoe, result('=1+1', 'e', 8, lesson('a', false))]));
    expect(csv.split('\r\n')[1]).toMatch(/^"'=1\+1","0","0","1",.*"0","no","",""$/);
  });

  test('shows good files and names bad ones from the same drop', async () => {
    render(Results);
    const files = [text, text, JSON.stringify({ ...zoe, name: '<b>Al</b>', browser: 'a' }), 'hello'].map(
      (content, i) => new File([content], `${i}.json`),
    );
    await fireEvent.change(screen.getByLabelText('Choose files'), { target: { files } });
    await screen.findByText('2 students from 3 files; 1 duplicate ignored');
    expect(screen.getByRole('alert').textContent).toContain('3.json: It is not a result file.');
    expect(within(screen.getByRole('table')).getByText('<b>Al</b>')).toBeTruthy();
  });
});

describe('a student’s progress', () => {
  afterEach(() => {
    vi.unstubAllGlobals();
    localStorage.clear();
  });

  test('survives a reload, with two tabs at work and a lesson played twice', () => {
    const [one, two] = [new HomeworkProgress(), new HomeworkProgress()];
    one.record('a', lesson('a', false));
    two.record('b', lesson('b', true, true));
    two.record('a', lesson('a', true, true));
    const { lessons } = new HomeworkProgress().toFile(['a', 'b', 'c'], new Date());
    expect(lessons).toEqual([lesson('a', false, true), lesson('b', true, true)]);
  });

  test('stays in memory when storage refuses it, until it is in a file', () => {
    vi.stubGlobal('localStorage', undefined);
    const progress = new HomeworkProgress();
    progress.record('a', lesson('a', true));
    expect([progress.isUnstored, progress.isAtRisk]).toEqual([true, true]);
    expect(progress.toFile(['a'], new Date()).lessons).toEqual([lesson('a', true)]);
    expect(progress.isAtRisk).toBe(false);
  });

  test('is not passed on to the next student at a shared computer', () => {
    const progress = new HomeworkProgress();
    progress.name = 'Zoë';
    progress.record('a', lesson('a', true));
    const { browser } = progress.toFile(['a'], new Date());
    progress.clear();
    const next = new HomeworkProgress().toFile(['a'], new Date());
    expect(next).toMatchObject({ name: '', lessons: [] });
    expect(next.browser).not.toBe(browser);
  });
});
