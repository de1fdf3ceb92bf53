import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { keepFocus } from '#client/src/ui/keep-focus.ts';

const get = (id: string) => document.getElementById(id) as HTMLButtonElement;
let stop: () => void;

async function focusAfter(change: () => unknown): Promise<string> {
  change();
  await vi.advanceTimersByTimeAsync(10);
  return document.activeElement.id;
}

beforeEach(() => {
  vi.useFakeTimers();
  document.body.innerHTML = `
    <h1>Quorum Call</h1>
    <main hidden><h2>Covered</h2></main>
    <main id="main">
      <h2 id="heading">Your turn</h2>
      <fieldset id="form"><button id="send">Send</button></fieldset>
      <button id="other">Inside your node</button>
    </main>`;
  stop = keepFocus();
  get('send').focus();
});

afterEach(() => {
  stop();
  document.body.innerHTML = '';
  vi.restoreAllMocks();
  vi.useRealTimers();
});

test.each([
  ['removed', () => get('send').remove()],
  ['disabled', () => (get('send').disabled = true)],
  ['disabled with its form', () => (get('form').disabled = true)],
  ['hidden', () => (get('form').hidden = true)],
])('the visible heading takes the focus from a control that is %s', async (_, change) => {
  expect(await focusAfter(change)).toBe('heading');
});

test('the focus follows from one screen to the next, also through one that is still loading', async () => {
  expect(await focusAfter(() => (document.body.innerHTML = '<h1 id="bar">n1</h1><p>Loading…</p>'))).toBe('');
  for (const id of ['first', 'second'])
    expect(await focusAfter(() => (document.body.innerHTML = `<main><h2 id="${id}">Task</h2></main>`))).toBe(
      id,
    );
});

test('a control that was disabled for a moment gets the focus back, unless the user has moved on', async () => {
  await focusAfter(() => (get('send').disabled = true));
  expect(await focusAfter(() => (get('send').disabled = false))).toBe('send');
  await focusAfter(() => (get('send').disabled = true));
  get('other').focus();
  expect(await focusAfter(() => (get('send').disabled = false))).toBe('other');
});

test('the focus stays where the user or the new screen has put it', async () => {
  expect(await focusAfter(() => get('heading').append('!'))).toBe('send');
  get('send').remove();
  expect(await focusAfter(() => get('other').focus())).toBe('other');
  await focusAfter(() => get('other').blur());
  expect(await focusAfter(() => get('other').remove())).toBe('');
});

test('a window or frame without the focus waits until it has it again', async () => {
  const hasFocus = vi.spyOn(document, 'hasFocus').mockReturnValue(false);
  expect(await focusAfter(() => get('send').remove())).toBe('');
  hasFocus.mockReturnValue(true);
  expect(await focusAfter(() => window.dispatchEvent(new Event('focus')))).toBe('heading');
});
