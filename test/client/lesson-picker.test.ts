import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import LessonPicker from '#client/src/features/lesson-picker/LessonPicker.svelte';
import { readLessonFile } from '#client/src/features/lesson-picker/lesson-file.ts';
import { HttpError } from '#client/src/net/http.ts';

const file = (content: BlobPart): File => new File([content], 'mine.json');

afterEach(cleanup);

test('a file with a BOM and CRLF reads like a clean one', async () => {
  expect(await readLessonFile(file('\uFEFF{\r\n  "id": "mine"\r\n}\r\n'))).toEqual({ id: 'mine' });
});

test('a file in UTF-16 reads like one in UTF-8, up to the same length', async () => {
  const lesson = { id: 'Zoë', text: 'x'.repeat(250_000) };
  expect(await readLessonFile(file(Buffer.from(`\uFEFF${JSON.stringify(lesson)}`, 'utf16le')))).toEqual(
    lesson,
  );
});

test.each([
  ['{\n "a": 1\n "b": 2\n}', 'Line 3, column 2: a comma is missing'],
  ['{\r\n "a": [1,\r\n ]\r\n}', 'Line 3, column 2: expected a value; check for an extra comma'],
  ['{\n "a": yes\n}', 'Line 2, column 7: unexpected text'],
  ['{\n “a”: 1\n}', 'Line 2, column 2: unexpected text; names and strings need straight double quotes'],
  ['{\n // mine\n}', 'Line 2, column 2: JSON does not allow comments'],
  ['{\n "a": 1', 'Line 2, column 8: a closing } is missing'],
  ['['.repeat(60_000), 'mine.json is not'],
  ['"01-who-may-write"', 'must contain one JSON object'],
  [' \n', 'mine.json is empty'],
  [Buffer.from('{\n"é":1}', 'latin1'), 'mine.json is not valid UTF-8 (see line 2): save it as UTF-8'],
  [`{"a":"${'x'.repeat(262_144)}"}`, 'it is 257 KiB, and the limit for a lesson file is 256 KiB'],
])('bad file %# is refused with its cause', async (content, message) => {
  await expect(readLessonFile(file(content))).rejects.toThrow(message);
});

test('progress and the server’s refusal appear beside the file chooser', async () => {
  let refuse = (_error: Error): void => undefined;
  const start = vi.fn(() => new Promise<void>((_resolve, reject) => (refuse = reject)));
  render(LessonPicker, { start });
  const input = screen.getByLabelText('Open a lesson file…');
  await fireEvent.change(input, { target: { files: [file('{"id":"mine"}')] } });
  expect((await screen.findByRole('status')).textContent).toContain('Checking mine.json');
  refuse(new HttpError('lesson.minutes: is missing'));
  const alert = await screen.findByRole('alert');
  expect(alert.textContent).toBe('Couldn’t open mine.json: lesson.minutes: is missing');
  expect(alert.previousElementSibling).toBe(input.closest('label'));
  expect(start).toHaveBeenCalledExactlyOnceWith({ id: 'mine' }, 'mine.json');
});

test('a built-in lesson is opened once, its failure is shown at it, and the list gives no answer away', async () => {
  const start = vi.fn(() => Promise.reject(new HttpError('')));
  render(LessonPicker, { start });
  const lesson = await screen.findByRole('button', { name: /^Writing on both sides/ });
  expect(document.body.innerHTML).not.toMatch(/Blue wins|later timestamp/);
  lesson.click();
  lesson.click();
  const alert = await screen.findByRole('alert');
  expect(alert.textContent).toContain('Couldn’t reach the server');
  expect(alert.closest('li')).toBe(lesson.closest('li'));
  expect(start).toHaveBeenCalledOnce();
});

test('the path begins with the live class, which is opened once and says why it failed', async () => {
  const startRound = vi.fn(() => Promise.resolve('The server is full.'));
  render(LessonPicker, { start: vi.fn(), startRound });
  const [first] = await screen.findAllByRole('button', { name: /: Start$/ });
  expect(first.getAttribute('aria-label')).toBe('The live class: Start');
  first.click();
  first.click();
  expect((await screen.findByRole('alert')).closest('li')).toBe(first.closest('li'));
  expect(startRound).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ id: 'live-class' }));
});
