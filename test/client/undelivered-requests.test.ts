import { cleanup, screen } from '@testing-library/svelte';
import { tick } from 'svelte';
import { beforeEach, describe, expect, test } from 'vitest';
import { MODES } from '#client/src/pages/student/modes/modes.ts';
import { summarize } from '#shared/boards/reads/results.ts';
import { byFeature } from '#shared/boards/shop/design.ts';
import { openPhone } from './phone-support.ts';

const REFUSED = { ok: false, code: 'refused', message: 'closed' };
const NONE_ARRIVED = 'Your requests did not arrive in time';

let phone: Awaited<ReturnType<typeof openPhone>>;

const notice = async () => (await screen.findByRole('note', {}, { timeout: 20_000 })).textContent;
const heading = () => screen.getByRole('heading', { level: 2 }).textContent.trim();

async function show(board: string, phase: string, content: object, number = 1): Promise<void> {
  phone.connection.say('own-round', { act: 1, round: { board, setup: null, number, phase, content } });
  await tick();
}

async function reload(): Promise<void> {
  phone.student.stop();
  cleanup();
  phone = await openPhone();
}

beforeEach(async () => {
  sessionStorage.clear();
  await Promise.all([MODES.load('reads'), MODES.load('shop')]);
  phone = await openPhone();
}, 60_000);

describe('the reads round', () => {
  const read = (choice: string) => ({ kind: 'read', stage: 'cut', choice, number: 1 });
  const open = { sent: { own: [], majority: [] }, prediction: null, result: null };
  const result = { reads: [], prediction: null, summary: summarize([], [], []) };

  test('names a read that came too late, but not one that was refused in time', async () => {
    await show('reads', 'paint', open);
    const replies = ['own', 'majority'].map((choice) => phone.student.round.send(read(choice)));
    await phone.sent('round-request')[0].answer(REFUSED);
    await replies[0];
    await show('reads', 'reveal', { ...open, result });
    await phone.sent('round-request')[1].answer(REFUSED);
    await replies[1];
    expect(await notice()).toContain('1 request did not reach the server in time: Ask a majority.');
    expect(heading()).toBe(NONE_ARRIVED);

    await show('reads', 'reveal', { ...open, result }, 2);
    expect(screen.queryByRole('note')).toBeNull();
  });

  test('remembers across a reload, and leaves out a read of which only the acknowledgement was lost', async () => {
    await show('reads', 'paint', open);
    for (const choice of ['own', 'majority']) void phone.student.round.send(read(choice));
    await reload();
    const reads = [['cut', 'majority', 'fresh', 20, 20, 400, false]];
    const sent = { own: [], majority: ['n2-1'] };
    await show('reads', 'reveal', { ...open, sent, result: { ...result, reads } });
    expect(await notice()).toContain('1 request did not reach the server in time: Ask my own copy.');
    expect(heading()).not.toBe(NONE_ARRIVED);
  });
});

test('the shop’s receipt names the errands of its own trip', async () => {
  const content = { design: null, draft: {}, trip: null, errands: byFeature(() => null), comparison: null };
  await show('shop', 'lobby', content);
  for (const [trip, feature] of [
    [1, 'price'],
    [2, 'card'],
  ])
    void phone.student.round.send({ kind: 'errand', trip, order: { feature }, attempt: 1 });
  await show('shop', 'reveal', {
    ...content,
    trip: { number: 2, design: byFeature(() => 'ap') },
    receipt: [],
  });
  expect(await notice()).toContain('1 request did not reach the server in time: Gift cards.');
  expect(heading()).toBe(NONE_ARRIVED);
});

test('free play names a request that ran only after the heal, but not one whose reply was late', async () => {
  const content = { runs: [], truths: [] };
  const requests = ['red', 'blue'].map((value) => ({ kind: 'write', key: 'colour', value }) as const);
  const run = (index: number) =>
    phone.cluster.command({ kind: 'operate', node: 'n2', operation: requests[index] });
  await show('plain', 'paint', { ...content, runs: null });
  for (const request of requests) void phone.student.seat.perform(request);
  run(0);
  await phone.runUntil(9000);
  await show('plain', 'reveal', content);
  run(1);
  await phone.runUntil(10_000);
  for (const [index, { payload }] of phone.sent('operate').entries())
    phone.connection.say('operation', { ref: payload['ref'], id: phone.cluster.world.operations[index].id });
  expect(await notice()).toMatch(/1 request did not reach the server in time: .*blue/);
}, 30_000);
