import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import Introduction from '#client/src/pages/home/Introduction.svelte';
import OtherRounds from '#client/src/pages/home/OtherRounds.svelte';
import SetHomework from '#client/src/pages/home/SetHomework.svelte';
import TimeChoices from '#client/src/pages/home/TimeChoices.svelte';
import TeachPlanButton from '#client/src/pages/plan/TeachPlanButton.svelte';
import { builtInPlan } from '#shared/plans/built-in-plans.ts';
import { TeacherClasses } from '#client/src/pages/home/teacher/teacher-classes.svelte.ts';
import { firstSentence } from '#client/src/features/cluster-setup/families.ts';
import { partsOf } from '#client/src/features/cluster-setup/parts.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import { WORKLOADS } from '#shared/workloads/index.ts';

let asked: unknown;

beforeEach(() => {
  asked = undefined;
  vi.stubGlobal('fetch', (path: string, request?: RequestInit) => {
    if (path === '/api/systems')
      return Promise.resolve(Response.json({ systems: SYSTEMS, workloads: WORKLOADS }));
    if (typeof request?.body === 'string') asked = JSON.parse(request.body);
    const message = 'knobs.w: 9 is more than the number of nodes';
    return Promise.resolve(Response.json({ error: { code: 'refused', message } }, { status: 400 }));
  });
});

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

function openForm(): Promise<boolean> {
  render(OtherRounds);
  return fireEvent.click(screen.getByRole('button', { name: 'Other rounds and systems' }));
}

test('the live class opens at its first round with one press, and says so if the server refuses', async () => {
  render(Introduction, { classes: new TeacherClasses() });
  await fireEvent.click(screen.getByRole('button', { name: 'Teach a class' }));
  expect((await screen.findByRole('alert')).textContent).toContain('knobs.w: 9 is more');
  expect(asked).toMatchObject({ system: 'etcd', workload: 'canvas', overflow: 'share' });
});

test('the start page offers each plan once, and promises no less time than it takes', () => {
  render(TimeChoices);
  expect(
    screen.getAllByRole('link').map((link) => [link.textContent.trim(), link.getAttribute('href')]),
  ).toEqual([
    ['Make your own plan', '/plan/new'],
    ['35 minutes', '/plan/demo'],
    ['One lecture', '/plan/lecture'],
    ['Three meetings', '/plan/class-1'],
  ]);
  screen.getByText(/A meeting takes 44 to 66 minutes/);
});

test('a double click on Teach opens a plan once, at its first round', async () => {
  const fetched = vi.spyOn(globalThis, 'fetch');
  render(TeachPlanButton, { plan: builtInPlan('lecture'), isMain: true });
  const start = screen.getByRole('button', { name: 'Teach' });
  await Promise.all([fireEvent.click(start), fireEvent.click(start)]);
  await screen.findByRole('alert');
  expect(fetched).toHaveBeenCalledOnce();
  expect(asked).toMatchObject({ system: 'etcd', workload: 'canvas' });
});

test('homework offers one class first, and says how long each choice takes', async () => {
  render(SetHomework);
  await fireEvent.click(screen.getByRole('button', { name: 'Set homework' }));
  const link = () => screen.getByRole<HTMLInputElement>('textbox', { name: 'Homework link' }).value;
  expect(link()).toMatch(/#assignment=[\w-]+&course=class-1$/);
  screen.getByRole('option', { name: 'Meeting 1: The CAP theorem · 4 parts, 40 min', selected: true });
  screen.getByRole('option', { name: 'The shop · 4 min' });
  const lesson = screen.getByRole<HTMLOptionElement>('option', { name: /^Locks and leases · \d+ min/ });
  await fireEvent.change(screen.getByRole('combobox', { name: 'What to set' }), {
    target: { value: lesson.value },
  });
  expect(link()).toMatch(/homework#assignment=[\w-]+&open=22-who-has-the-lock$/);
  const { value } = screen.getByRole<HTMLOptionElement>('option', {
    name: 'Core course · 11 parts, 128 min',
  });
  await fireEvent.change(screen.getByRole('combobox', { name: 'What to set' }), { target: { value } });
  expect(link()).toMatch(/&course=core-rounds$/);
  await fireEvent.change(screen.getByRole('combobox', { name: 'What to set' }), {
    target: { value: 'ten-weeks' },
  });
  expect(link()).toMatch(/&course=ten-weeks$/);
});

test('a later round can be opened instead', async () => {
  await openForm();
  await fireEvent.click(screen.getByRole('button', { name: 'Merging a conflict' }));
  expect((await screen.findByRole('alert')).textContent).toContain('knobs.w: 9 is more');
  expect(asked).toMatchObject({ system: 'vector-clock', workload: 'canvas', overflow: 'share' });
});

const submit = (): Promise<boolean> => fireEvent.submit(screen.getByRole('button', { name: 'Start' }));

test('every system and workload is offered', async () => {
  await openForm();
  await screen.findByRole('radio', { name: /^etcd/ });
  const systems = screen.getAllByRole<HTMLInputElement>('radio', { hidden: true }).map(({ value }) => value);
  expect(systems).toEqual(expect.arrayContaining([...SYSTEMS, ...WORKLOADS].map(({ id }) => id)));
});

test('on the canvas, the form states a system’s rule for a stroke under its settings', async () => {
  await openForm();
  const cassandra = () => screen.getByRole('radio', { name: /^(Apache )?Cassandra/, hidden: true });
  await screen.findByRole('radio', { name: /^etcd/ });
  await fireEvent.click(cassandra());
  expect(cassandra().closest('details').textContent).toContain('Any replica accepts writes');
  await fireEvent.click(screen.getByRole('radio', { name: 'Shared canvas' }));
  expect(cassandra().closest('details').textContent).toContain('Majority quorum');
  expect(screen.getByText(/A stroke is a lightweight/).textContent).toContain('3 copies, and 2 of them');
  await fireEvent.change(screen.getByRole('combobox', { name: 'consistency', hidden: true }), {
    target: { value: 'ALL' },
  });
  expect(screen.getByText(/A stroke is a lightweight/).textContent).toContain('3 copies, and 3 of them');
});

test('the shop can have a store of its own for its stock, with its own settings', async () => {
  await openForm();
  await fireEvent.click(await screen.findByRole('radio', { name: /^Dynamo \(/, hidden: true }));
  expect(screen.queryByRole('combobox', { name: /^Database for/ })).toBeNull();
  await fireEvent.click(screen.getByRole('radio', { name: 'Hybrid shop' }));
  await fireEvent.change(screen.getByRole('combobox', { name: 'Database for the stock' }), {
    target: { value: 'etcd' },
  });
  await fireEvent.change(screen.getByRole('spinbutton', { name: 'heartbeatMs', hidden: true }), {
    target: { value: '200' },
  });
  await submit();
  await vi.waitFor(() =>
    expect(asked).toMatchObject({
      system: 'dynamo',
      workload: 'shop',
      knobs: {},
      stores: { stock: { system: 'etcd', knobs: { heartbeatMs: 200 } } },
    }),
  );
});

test('the shop begins with two stores, whichever system was chosen', async () => {
  for (const [system, main, stock] of [
    [/^etcd/, 'dynamo', 'etcd'],
    [/^Cassandra/, 'cassandra', 'etcd'],
  ] as const) {
    await openForm();
    await fireEvent.click(await screen.findByRole('radio', { name: system, hidden: true }));
    await fireEvent.click(screen.getByRole('radio', { name: 'Hybrid shop' }));
    await submit();
    await vi.waitFor(() =>
      expect(asked).toMatchObject({ system: main, workload: 'shop', stores: { stock: { system: stock } } }),
    );
    expect(asked).not.toHaveProperty('groups');
    cleanup();
  }
});

test('a wrong setting is refused by its name, here and by the server', async () => {
  await openForm();
  const field = await screen.findByRole('spinbutton', { name: 'heartbeatMs', hidden: true });
  await fireEvent.change(field, { target: { value: '-3' } });
  expect(screen.getByRole('alert', { hidden: true }).textContent).toMatch(
    /^heartbeatMs must be a whole number/,
  );
  await fireEvent.change(field, { target: { value: '100' } });
  expect(screen.queryByRole('alert', { hidden: true })).toBeNull();
  await submit();
  expect((await screen.findByRole('alert')).textContent).toContain('knobs.w: 9 is more');
});

test('a card has room for one sentence, and parts are what stands before a slash', () => {
  expect(firstSentence('One of 3.5 nodes. Two.')).toBe('One of 3.5 nodes.');
  expect(firstSentence('No full stop')).toBe('No full stop');
  expect(partsOf(['cart/a', 'stock/b', 'cart/c', 'stock/d'])).toEqual(['stock']);
  expect(partsOf(['a', 'b'])).toEqual([]);
});
