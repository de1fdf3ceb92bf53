import { readFileSync } from 'node:fs';
import { cleanup, fireEvent, render, screen, within } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import TeachButton from '#client/src/features/lesson-picker/TeachButton.svelte';
import { takeConsoleRequest } from '#client/src/features/own-classes/go-to-console.ts';
import { noteUse, recentClassrooms, saveRecentClassroom } from '#client/src/features/own-classes/recent.ts';
import { InstructorKey } from '#client/src/net/instructor-key.ts';
import Home from '#client/src/pages/home/Home.svelte';
import { classPath } from '#client/src/ui/router.ts';
import { writeStorage } from '#client/src/ui/storage.ts';
import type { ClassProgress } from '#shared/wire/class-progress.ts';
import { builtInPlan } from '#shared/plans/built-in-plans.ts';
import { progressWith } from './progress-fixture.ts';
import { CLASS_ID } from './story-fixture.ts';
import { teachPlan } from '#client/src/features/lesson-picker/teach.ts';

vi.mock('#client/src/pages/home/Demo.svelte', () => ({ default: () => undefined }));

const DAY_MS = 24 * 3_600_000;

type Answer = Partial<ClassProgress> | 'gone' | 'unreachable';

afterEach(() => {
  cleanup();
  localStorage.clear();
  vi.unstubAllGlobals();
});

/** Stores the classes as release 1.0.0 did, the newest first, and answers for them. Returns what was opened. */
function remember(classes: Record<string, Answer>): unknown[] {
  const codes = Object.keys(classes);
  const openedAt = (place: number) => Date.UTC(2021, 0, 20 - place);
  writeStorage(
    'recent',
    JSON.stringify(codes.map((code, i) => ({ code, title: 'A trial', openedAt: openedAt(i) }))),
  );
  for (const code of codes) new InstructorKey(code.replace('-', '')).store('s'.repeat(43));
  const opened: unknown[] = [];
  vi.stubGlobal('fetch', async (path: string, request?: RequestInit) => {
    if (path === '/api/classrooms') {
      opened.push(JSON.parse(request.body as string));
      return Response.json({ id: 'new', code: 'NEW-222', consoleUrl: '/console/NEW-222#secret' });
    }
    if (path.endsWith('/teaching-plan')) return Response.json({ ok: true });
    const answer = classes[/classrooms\/(.*)\/progress/.exec(path)?.[1]] ?? 'gone';
    if (answer === 'unreachable') throw new TypeError('offline');
    if (answer !== 'gone') return Response.json(progressWith(answer));
    return Response.json({ error: { code: 'no-room', message: 'no such class' } }, { status: 404 });
  });
  return opened;
}

const press = async (name: string | RegExp) => fireEvent.click(await screen.findByRole('button', { name }));
const yourClass = () => screen.getByRole('region', { name: 'Your class' });
const TRIAL = { name: null, students: 0, given: [], teachingPlan: null, lastTaught: null, lastMeeting: null };

test('the class with students comes first, before later trials and ended classes, and its name stays text', async () => {
  const name = '<img src=x> & Databases';
  const opened = remember({
    'AAA-222': TRIAL,
    'BBB-222': { isOver: true },
    'CCC-222': { name },
    'DDD-222': {},
  });
  render(Home);
  await screen.findByRole('link', { name: 'Results and plan' });
  within(yourClass()).getByText(name);
  within(yourClass()).getByText('14 students · last taught on January 5 · next: Consistency and its cost');
  screen.getByRole('button', { name: 'Start a new class' });
  expect(screen.getAllByRole('button', { name: /^Continue/ })).toHaveLength(2);
  await fireEvent.click(within(yourClass()).getByRole('button', { name: 'Continue with meeting 2' }));
  expect([location.pathname, takeConsoleRequest('CCC222'), opened]).toEqual([
    '/console/CCC-222',
    { kind: 'plan', plan: expect.objectContaining({ id: 'class-2' }) },
    [],
  ]);
});

test('a class that is gone is named, and a new one is the main button', async () => {
  remember({ 'AAA-222': 'gone' });
  saveRecentClassroom({ code: 'AAA-222', name: 'Databases', students: 14 });
  const { unmount } = render(Home);
  await within(yourClass()).findByText(/expired.*another server/);
  within(yourClass()).getByText('Databases');
  expect(document.querySelector('.button.primary').textContent.trim()).toBe('Start a new class');
  await press('Forget this class');
  expect(recentClassrooms()).toHaveLength(1);
  await press('Forget the class');
  unmount();
  render(Home);
  expect([screen.queryByText('Databases'), recentClassrooms()]).toEqual([null, []]);
});

test('any number of trials leaves a class with students in the list, which is ordered by last use', () => {
  saveRecentClassroom({ code: 'AAA-222', openedAt: 1, students: 0 });
  noteUse('AAA-222', 'id', 14);
  noteUse('AAA-222', 'id', 0);
  saveRecentClassroom({ code: 'AAA-222', usedAt: 2 });
  for (let trial = 0; trial < 40; trial++)
    saveRecentClassroom({ code: `trial ${trial}`, openedAt: 10 + trial, students: 0 });
  expect(recentClassrooms()).toHaveLength(9);
  expect(recentClassrooms().at(-1)).toMatchObject({ code: 'AAA-222', students: 14 });
  noteUse('AAA-222', 'id', 0);
  expect(recentClassrooms()[0].code).toBe('AAA-222');
});

function showTeach(lesson: string | object): void {
  render(TeachButton, { label: 'Teach', title: 'Quorums', lesson });
}

test('Teach opens a class with one press if this browser has only trials and ended classes', async () => {
  const opened = remember({ 'AAA-222': TRIAL, 'BBB-222': { isOver: true }, 'CCC-222': 'gone' });
  showTeach('34-quorums-by-hand');
  await press('Teach');
  await vi.waitFor(() => expect(opened).toMatchObject([{ lesson: '34-quorums-by-hand' }]));
});

test('Teach asks in which class, and takes an own lesson there without a file', async () => {
  const opened = remember({ 'AAA-222': {} });
  const lesson = { id: 'mine' };
  showTeach(lesson);
  await press('Teach');
  await press('Close');
  await vi.waitFor(() => expect(screen.queryByRole('status')).toBeNull());
  expect([opened, takeConsoleRequest('AAA222')]).toEqual([[], null]);

  await press('Teach');
  await press(/^Databases/);
  await vi.waitFor(() => expect(location.pathname).toBe('/console/AAA-222'));
  expect([opened, takeConsoleRequest('AAA222')]).toMatchObject([[], { kind: 'lesson', lesson }]);

  await press('Teach');
  await press('Start a new class');
  await vi.waitFor(() => expect(opened).toMatchObject([{ lesson }]));
});

test('Teach does not restart the part that the class is in the middle of', async () => {
  remember({ 'BBB-222': { current: { part: 'live-reads', isFinished: false } } });
  showTeach('live-reads');
  await press('Teach');
  await press(/^Databases/);
  await vi.waitFor(() => expect(location.pathname).toBe('/console/BBB-222'));
  expect(takeConsoleRequest('BBB222')).toEqual({ kind: 'resume' });
});

test.each([
  [
    'carries on in a class that has begun it, and keeps its copy',
    2,
    /^Databases.*Continue this plan/,
    'item',
  ],
  ['can start afresh there', 2, /^Start the plan afresh/, 'plan'],
  ['starts a new copy in a class that has finished it', 4, /^Databases(?!.*Continue this plan)/, 'plan'],
])('teaching a built-in plan %s', async (_, taught, button, kind) => {
  const plan = builtInPlan('class-2');
  remember({ 'AAA-222': { given: plan.items.slice(0, taught).map(({ id }) => id) } });
  const fetched = vi.spyOn(globalThis, 'fetch');
  const teaching = teachPlan(plan, '');
  await press(button);
  await teaching;
  expect(takeConsoleRequest('AAA222').kind).toBe(kind);
  expect(fetched).not.toHaveBeenCalledWith(expect.stringContaining('teaching-plan'), expect.anything());
});

test('teaching an own plan that the class is in the middle of leaves it to the console to store', async () => {
  const teachingPlan = { ...builtInPlan('class-1'), id: 'mine' };
  remember({ 'AAA-222': { teachingPlan, given: ['live-class'] } });
  const fetched = vi.spyOn(globalThis, 'fetch');
  const teaching = teachPlan(teachingPlan, '');
  await press(/^Databases/);
  await teaching;
  expect(takeConsoleRequest('AAA222')).toEqual({ kind: 'changed-plan', plan: teachingPlan });
  expect(fetched).not.toHaveBeenCalledWith(expect.stringContaining('teaching-plan'), expect.anything());
});

test('Teach opens no second class because the first could not be checked', async () => {
  const opened = remember({ 'AAA-222': 'unreachable' });
  showTeach('live-reads');
  await press('Teach');
  expect((await screen.findByRole('alert')).textContent).toContain('Couldn’t reach the server');
  expect(opened).toEqual([]);
});

test('a class that stopped in the middle of a meeting says where', async () => {
  const current = { part: 'live-regions', isFinished: false };
  remember({
    'AAA-222': { given: ['live-class', current.part], current },
  });
  render(Home);
  await within(yourClass()).findByText(/stopped in: Three regions$/);
  screen.getByRole('button', { name: 'Continue meeting 1' });
});

/** Answers for the class with this expiry. Returns the changes that the page has sent. */
function expireIn(days: number, limits = {}): unknown[] {
  const { fetch: fetchProgress } = globalThis;
  const changes: unknown[] = [];
  const summaryFor = (keepDays: number) => ({
    ...JSON.parse(readFileSync('client/public/sample/class.json', 'utf8')),
    expires: new Date(Date.now() + (days + keepDays - 30) * DAY_MS).toISOString(),
    ...{ id: CLASS_ID, keepDays, keepDaysMin: 30, keepDaysMax: 150, ...limits },
  });
  vi.stubGlobal('fetch', async (path: string, request?: RequestInit) => {
    if (path !== `/api/classes/${CLASS_ID}`) return fetchProgress(path, request);
    if (request?.method === 'PATCH') changes.push(JSON.parse(request.body as string));
    return Response.json(summaryFor(changes.at(-1)?.['keepDays'] ?? 30));
  });
  return changes;
}

const dateIn = (days: number) =>
  new Date(Date.now() + days * DAY_MS).toLocaleDateString('en', { dateStyle: 'long' });

test('the start page warns two weeks before a class expires, also one that has ended, and keeps it longer', async () => {
  remember({ 'AAA-222': { isOver: true }, 'BBB-222': TRIAL });
  const changes = expireIn(13);
  render(Home);
  const warning = await screen.findByText(/will be deleted/);
  expect(warning.textContent.trim()).toBe(`Databases and its marks will be deleted on ${dateIn(13)}.`);
  await press('Keep longer');
  await screen.findByText(`It is now kept until ${dateIn(133)}.`);
  expect(changes).toEqual([{ keepDays: 150 }]);
});

test('it does not warn earlier, and offers the marks where the class cannot be kept longer', async () => {
  remember({ 'AAA-222': {} });
  expireIn(15);
  const fetched = vi.spyOn(globalThis, 'fetch');
  render(Home);
  await vi.waitFor(() => expect(fetched).toHaveBeenCalledWith(`/api/classes/${CLASS_ID}`, expect.anything()));
  await expect(screen.findByText(/will be deleted/, {}, { timeout: 100 })).rejects.toThrow();
  cleanup();

  expireIn(2, { keepDaysMax: 30 });
  render(Home);
  const link = await screen.findByRole('link', { name: 'Export the marks' });
  expect([link.getAttribute('href'), screen.queryByText('Keep longer')]).toEqual([
    classPath(CLASS_ID, 'marks'),
    null,
  ]);
});
