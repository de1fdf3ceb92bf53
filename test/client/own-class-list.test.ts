import { readFileSync } from 'node:fs';
import { fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { InstructorKey } from '#client/src/net/instructor-key.ts';
import ClassList from '#client/src/pages/class/ClassList.svelte';
import { t } from '#client/src/pages/class/messages.ts';
import { writeStorage } from '#client/src/ui/storage.ts';
import { progressWith } from './progress-fixture.ts';

const SUMMARY = JSON.parse(readFileSync('client/public/sample/class.json', 'utf8'));
const refusal = (status, code) => Response.json({ error: { code, message: code } }, { status });

/** A class that was opened on this day of January. */
function classOf(day) {
  const date = `2027-01-${String(day).padStart(2, '0')}`;
  const code = `K7M2${'ABCDEFGHJKMNPQRSTUVWXYZ23456789'[day]}X`;
  return {
    id: `${date}-abcdefgh`,
    name: `Day ${day}`,
    opened: `${date}T09:00:00Z`,
    code,
    proof: code.repeat(7),
  };
}

/** A server that does not list its classes for this browser. It cannot be reached for the code in `failing`. */
function serve(classes, failing = new Set()) {
  vi.stubGlobal('fetch', async (path, { headers } = {}) => {
    if (path === '/api/classes') return refusal(403, 'not-allowed');
    const [, , , param, route] = path.split('/');
    if (failing.has(param)) throw new TypeError('Failed to fetch');
    const found = classes.find(({ id, code }) => [id, code].includes(param));
    if (found === undefined) return refusal(404, 'no-room');
    const { id, name, opened, proof } = found;
    if (route === 'cover') return Response.json({ round: null });
    if (new Headers(headers).get('authorization') !== `Bearer ${proof}`) return refusal(403, 'not-allowed');
    if (route === 'progress') return Response.json(progressWith({ id, name, opened, lastTaught: null }));
    if (route === 'own-class') return Response.json({ id, name, opened, isOver: false, studentName: 'Ana' });
    return Response.json({ ...SUMMARY, id, name });
  });
}

const storeKey = ({ code, proof }) => new InstructorKey(code).store(proof);
const storeSeat = ({ code, proof }) => writeStorage(`seat:${code}`, proof);
const listedNames = () =>
  screen.queryAllByRole('heading', { level: 2 }).map(({ textContent }) => textContent);

afterEach(() => {
  localStorage.clear();
  vi.unstubAllGlobals();
});

test('another computer lists each class whose key or seat it has once, the newest first', async () => {
  const [taught, joined, both, foreign, rekeyed, deleted] = [1, 2, 3, 4, 5, 6].map(classOf);
  serve([taught, joined, both, foreign, rekeyed]);
  [taught, both, deleted, { ...rekeyed, proof: 'x'.repeat(43) }].forEach(storeKey);
  [joined, both].forEach(storeSeat);
  render(ClassList);
  await expect.poll(listedNames).toEqual(['Day 3', 'Day 2', 'Day 1']);
  screen.getByText(t('ownOnly'));
  expect(screen.queryByRole('alert')).toBeNull();
});

test('a class that cannot be reached is not left out silently, and a long list has pages', async () => {
  const classes = Array.from({ length: 22 }, (_, i) => classOf(i + 7));
  const failing = new Set([classes[0].code]);
  serve(classes, failing);
  classes.forEach(storeKey);
  render(ClassList);
  await screen.findByRole('alert');
  failing.clear();
  await fireEvent.click(screen.getByText('Try again'));
  await fireEvent.click(await screen.findByText(t('more')));
  await expect.poll(listedNames).toEqual(classes.map(({ name }) => name).reverse());
});
