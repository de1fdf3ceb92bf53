import { expect, test, vi } from 'vitest';
import { setupForm } from '#shared/boards/setups.ts';
import { SHOP_SETUP } from '#shared/boards/shop/model.ts';
import { connectInstructor, connectStudent, join, newRef } from '../support/browser-line.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { Fleet } from '../support/several/fleet.ts';
import { all } from './scripted-trip.ts';

test('the shop goes on at another server when its own is killed between two purchases with one card', async () => {
  const fleet = await Fleet.start(2);
  const opened = await fetch(`${fleet.url}/api/classrooms`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ ...setupForm(SHOP_SETUP, 2), nodes: 2 }),
  });
  const { code, secret } = await opened.json();
  const seats = [await join(fleet.url, code), await join(fleet.url, code)];
  let teacher = await connectInstructor(fleet.url, code, secret);
  const move = (phase: string) =>
    teacher.request('cue', { ref: newRef(), cue: { kind: 'round', act: 1, round: 1, move: phase } });
  const send = (phone, request: object) => phone.request('round-request', { act: 1, round: 1, request });
  const purchase = { kind: 'errand', trip: 2, order: { feature: 'card' }, attempt: 1 };
  await move('design');
  await send(seats[0].line, { kind: 'design', design: all('ap') });
  await move('warm-up');
  await teacher.request('command', { ref: newRef(), command: CUT });
  await seats[0].line.next('own-round', ({ round }) => round.phase === 'paint');
  expect(await send(seats[0].line, purchase)).toEqual({ ok: true });

  const owner = await fleet.owner();
  owner.server.child.kill('SIGKILL');
  await vi.waitFor(() => expect(owner.server.child.signalCode).toBe('SIGKILL'), 20_000);
  fleet.remove(owner);
  teacher = await connectInstructor(fleet.url, code, secret);
  const phones = await Promise.all(seats.map(({ token }) => connectStudent(fleet.url, code, token)));
  for (const phone of phones) {
    await phone.next('own-round');
    expect(await send(phone, purchase)).toEqual({ ok: true });
  }
  await teacher.request('command', { ref: newRef(), command: HEAL });
  await expect.poll(() => move('reveal'), { interval: 600, timeout: 60_000 }).toEqual({ ok: true });
  for (const phone of phones) {
    const { round } = await phone.next(
      'own-round',
      (view) => view.round.content.receipt?.[0]?.isDueToCut === true,
    );
    expect(round.content.receipt).toMatchObject([{ verdict: 'anomaly', told: 1, truth: 4 }]);
  }
});
