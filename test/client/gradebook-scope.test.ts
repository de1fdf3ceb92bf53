import { fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { daysOf, partChoices, weeksOf } from '#client/src/features/report/scope/scopes.ts';
import Marks from '#client/src/pages/class/marks/Marks.svelte';
import { rowOf, tableOf } from '../support/marks-table.ts';

/** Days follow the meetings' starts, and not the times of the answers. */
const heldAt = (...starts: string[]) => ({ times: [0], meetings: starts.map((start) => Date.parse(start)) });
/** In New York: Sunday evening, on the day that clocks go forward, and the Monday and Wednesday after it. */
const WHOLE = tableOf([rowOf('Ada', '+')], {
  parts: [
    { id: 'a', kind: 'round', setup: 'split-brain', ...heldAt('2027-03-14T23:30Z') },
    { id: 'b', kind: 'round', setup: 'merge', ...heldAt('2027-03-15T00:30Z', '2027-03-15T14:00Z') },
    { id: 'c', kind: 'lesson', title: 'Quorums', ...heldAt('2027-03-17T14:00Z') },
  ],
});

afterEach(() => {
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});

test('days and weeks are those of the teacher’s time zone', () => {
  vi.stubEnv('TZ', 'America/New_York');
  vi.stubGlobal('navigator', { language: 'en-GB' });
  const days = daysOf(WHOLE.parts);
  expect(
    [...days, ...weeksOf(days)].map(({ id, meetingsFrom, meetingsUntil }) => [
      id,
      (meetingsUntil - meetingsFrom) / 3600_000,
    ]),
  ).toEqual([
    ['2027-03-14', 23],
    ['2027-03-15', 24],
    ['2027-03-17', 24],
    ['week-2027-03-15', 168],
  ]);
  expect(partChoices(WHOLE.parts, days[0]).map(({ parts }) => parts.join())).toEqual(['a,b', 'a', 'b']);
});

test.each([
  ['he-IL', 'week-2027-03-14'],
  ['ar-EG', 'week-2027-03-13'],
  ['de-DE', 'week-2027-03-15'],
  ['en-US@posix', 'week-2027-03-15'],
])('with classes on Sunday, Tuesday and the next Sunday, %s offers %s', (language, week) => {
  vi.stubEnv('TZ', 'UTC');
  vi.stubGlobal('navigator', { language });
  const times = heldAt('2027-03-14T09:00Z', '2027-03-16T09:00Z', '2027-03-21T09:00Z');
  const days = daysOf([{ ...WHOLE.parts[0], ...times }]);
  expect(weeksOf(days).map(({ id }) => id)).toEqual([week]);
});

test('a choice says what it covers, and nothing can be saved until its marks have come', async () => {
  vi.stubEnv('TZ', 'America/New_York');
  const monday = { ...WHOLE, parts: [{ ...WHOLE.parts[1], ...heldAt('2027-03-15T14:00Z') }] };
  const fetch = vi.fn().mockResolvedValueOnce(Response.json(WHOLE));
  vi.stubGlobal('fetch', fetch.mockResolvedValueOnce(new Response('', { status: 500 })));
  render(Marks, { room: { code: 'K7M2QX', secret: 'secret' } });
  const day = await screen.findByLabelText<HTMLSelectElement>('Day');
  await fireEvent.change(day, { target: { value: '2027-03-15' } });
  await screen.findByRole('alert');
  const canSave = () => !screen.getByRole<HTMLButtonElement>('button', { name: 'Download (CSV)' }).disabled;
  expect(canSave()).toBe(false);

  fetch.mockResolvedValueOnce(Response.json(monday));
  await fireEvent.click(screen.getByRole('button', { name: 'Try again' }));
  await screen.findByRole('region', { name: 'Marks' });
  await fireEvent.click(screen.getByRole('button', { name: 'Fill a course gradebook' }));
  await screen.findByText(/^Covers Mon, Mar 15, 2027: “Round 3: .*Merging a conflict.*”\.$/);
  expect(decodeURIComponent(fetch.mock.lastCall[0])).toContain(
    '?meetingsFrom=2027-03-15T04:00:00.000Z&meetingsUntil=2027-03-16T04:00:00.000Z',
  );
  expect(canSave()).toBe(true);
});
