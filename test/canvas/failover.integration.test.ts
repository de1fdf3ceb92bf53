import { expect, test, vi } from 'vitest';
import { connectInstructor, connectStudent, join, newRef } from '../support/browser-line.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { Fleet } from '../support/several/fleet.ts';

test('a round goes on at another server when its own is killed between two strokes, and between two rivals’ choices', async () => {
  const fleet = await Fleet.start(3);
  const opened = await fetch(`${fleet.url}/api/classrooms`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ system: 'vector-clock', workload: 'canvas', nodes: 2 }),
  });
  const { code, secret } = await opened.json();
  const seats = [await join(fleet.url, code), await join(fleet.url, code)];
  const stroke = { picture: 1, cell: 10 };
  let teacher = await connectInstructor(fleet.url, code, secret);
  await teacher.request('command', { ref: newRef(), command: CUT });
  await seats[0].line.next('painting', ({ painting }) => painting.phase === 'paint');
  expect(await seats[0].line.request('paint', stroke)).toEqual({ ok: true });

  async function failOver() {
    const owner = await fleet.owner();
    owner.server.child.kill('SIGKILL');
    await vi.waitFor(() => expect(owner.server.child.signalCode).toBe('SIGKILL'), 20_000);
    fleet.remove(owner);
    teacher = await connectInstructor(fleet.url, code, secret);
    return Promise.all(seats.map(({ token }) => connectStudent(fleet.url, code, token)));
  }
  let phones = await failOver();
  await phones[1].next('painting');
  expect(await phones[1].request('paint', stroke)).toEqual({ ok: true });
  await teacher.request('command', { ref: newRef(), command: HEAL });
  const reveal = () =>
    teacher.request('cue', { ref: newRef(), cue: { kind: 'canvas', move: 'reveal', picture: 1 } });
  await expect.poll(reveal, { interval: 600, timeout: 60_000 }).toEqual({ ok: true });

  // A retry is acknowledged only if the new owner knows the stroke.
  expect(await phones[0].request('paint', stroke)).toEqual({ ok: true });
  for (const phone of phones) {
    const { painting } = await phone.next('painting', (view) => view.painting.results !== null);
    expect(painting.results).toMatchObject([{ cell: 10, answer: 'yours', fate: 'conflicting' }]);
  }

  await teacher.request('cue', { ref: newRef(), cue: { kind: 'canvas', move: 'merge', picture: 1 } });
  expect(await phones[0].request('merge-cell', { ...stroke, keep: 'A p1' })).toEqual({ ok: true });
  phones = await failOver();
  await phones[1].next('painting');
  expect(await phones[1].request('merge-cell', { ...stroke, keep: 'B p2' })).toEqual({ ok: true });
  for (const phone of phones) {
    const { painting } = await phone.next(
      'painting',
      (view) => view.painting.cellMerge.pair.stage === 'conflict',
    );
    expect(painting.cellMerge.pair.agreement).toBe('all-mine');
  }
});
