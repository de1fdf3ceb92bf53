import { cleanup, render, screen, within } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import { t as canvasNotes } from '#client/src/features/teaching-notes/canvas/messages.ts';
import { t as regionsNotes } from '#client/src/features/teaching-notes/regions/messages.ts';
import PlanPage from '#client/src/pages/plan/PlanPage.svelte';
import { roundRows } from '#client/src/pages/plan/round-rows.ts';
import { LIVE_ROUNDS } from '#shared/lessons/courses.ts';
import { english } from '#shared/lessons/english/index.ts';
import { wordsAfterLiveRound } from '#shared/lessons/english/after-live-round.ts';
import { builtInPlan } from '#shared/plans/built-in-plans.ts';
import { BUILT_IN_PLAN_IDS } from '#shared/plans/ids.ts';
import { itemMinutes, planMinutes } from '#shared/plans/minutes.ts';
import { rowsOf, withSingleRows } from '#shared/plans/rows.ts';

afterEach(cleanup);

async function textOfPlan(id: string): Promise<string> {
  render(PlanPage, { id });
  await expect.poll(() => screen.queryAllByRole('status')).toEqual([]);
  return document.body.textContent.replace(/\s+/g, ' ');
}

const minutesOf = (rows) => rows.reduce((sum, { minutes }) => sum + minutes, 0);

test('each row of the live class has the minutes that its notes ask for', () => {
  const plan = withSingleRows(builtInPlan('demo'));
  for (const [index, minutes] of itemMinutes(plan).entries()) {
    const rows = roundRows(LIVE_ROUNDS[0], { only: plan.items[index].steps[0] });
    expect(minutesOf(rows)).toBeCloseTo(minutes, 0);
  }
  expect(itemMinutes(plan).reduce((sum, minutes) => sum + minutes)).toBe(LIVE_ROUNDS[0].minutes);
});

test.each(LIVE_ROUNDS)('the steps of $id fill its minutes, and each has something to say', (round) => {
  const rows = roundRows(round);
  if (round.id !== 'live-class') expect(minutesOf(rows)).toBeCloseTo(round.minutes, 0);
  expect(rows.filter(({ text, notes }) => text === null && notes.length === 0)).toEqual([]);
});

test.each(BUILT_IN_PLAN_IDS)(
  'the plan %s runs from the first minute to the last, and does not warn',
  async (id) => {
    const plan = builtInPlan(id);
    expect(await textOfPlan(id)).not.toMatch(/It builds on|replaces its earlier marks/);
    const steps = within(screen.getByRole('region', { name: 'Step by step' }));
    const starts = steps.getAllByText(/^\d+ min$/).map(({ textContent }) => Number.parseInt(textContent));
    expect(starts).toEqual(starts.toSorted((a, b) => a - b));
    expect(starts[0]).toBe(0);
    expect(planMinutes(plan) - starts.at(-1)).toBeLessThanOrEqual(itemMinutes(withSingleRows(plan)).at(-1));
    expect(starts.at(-1)).toBeLessThan(planMinutes(plan));
    expect(steps.getAllByRole('heading', { level: 3 })).toHaveLength(rowsOf(plan).length);
  },
);

test('a week’s plan has its task for home, and leads to the next week', async () => {
  expect(await textOfPlan('week-7')).toContain('At home: Make a read stale');
  expect(screen.getByRole('link', { name: /^Week 8/ }).getAttribute('href')).toBe('/plan/week-8');
});

test('a plan has the console’s notes for every round, and a lesson’s questions with their answers', async () => {
  const text = await textOfPlan('class-1');
  for (const key of [
    'majority.ask',
    'lost.answer',
    'conflict.ask',
    'expected.quorum',
    'drawing.answer',
  ] as const)
    expect(text).toContain(canvasNotes(key));
  expect(text).toContain(regionsNotes('solution.two-leaders'));
  const { question, choices, apply, slides } = english['37-nobody-has-both'];
  for (const line of [question, `The answer ${choices[1]}`, apply.question, slides.partition.say])
    expect(text).toContain(line);
});

test('a plan has a lesson as it is taught after the round', async () => {
  const text = await textOfPlan('class-2');
  const { question, solution } = wordsAfterLiveRound['34-quorums-by-hand'];
  expect(text).toContain(question);
  expect(text).toContain(`The answer ${solution}`);
  expect(text).not.toContain(english['34-quorums-by-hand'].question);
});

test.each(LIVE_ROUNDS)('in $id, the plan has the slow motion, and an answer to every question', (round) => {
  const rows = roundRows(round);
  expect(rows.map(({ title }) => title)).toContain('Slow motion, if you have time');
  const unanswered = rows.filter(({ notes }) => {
    const kinds = notes.map(({ kind }) => kind);
    return kinds.includes('ask') && !kinds.includes('answer') && !kinds.includes('private');
  });
  expect(unanswered).toEqual([]);
});

test('a plan, which anybody can open, does not call a note private', async () => {
  const text = await textOfPlan('class-1');
  expect(text).toContain(`Note ${canvasNotes('expected.quorum')}`);
  expect(text).not.toContain('Only for you');
});

test('an unknown plan says where own plans are kept', () => {
  render(PlanPage, { id: 'class-4' });
  screen.getByText(/no plan at this address.*Copy link/);
});
