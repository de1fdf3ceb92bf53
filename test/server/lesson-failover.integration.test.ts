import { expect, test, vi } from 'vitest';
import { readRecording } from '#shared/recording/read.ts';
import { isLessonRef } from '#shared/teaching/progress/cluster-progress.ts';
import { connectInstructor, connectStudent, join, newRef } from '../support/browser-line.ts';
import { Fleet } from '../support/several/fleet.ts';
import { STAGED } from '../teaching/example.ts';

vi.setConfig({ testTimeout: 600_000 });

const latest = (line, event) => line.all(event).at(-1);

test('a lesson goes on at another server when its own is killed during the vote and while a card waits', async () => {
  const fleet = await Fleet.start(3);
  const opened = await fetch(`${fleet.url}/api/classrooms`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ lesson: STAGED }),
  });
  const { id, code, secret } = await opened.json();
  let teacher = await connectInstructor(fleet.url, code, secret);
  const seats = [await join(fleet.url, code), await join(fleet.url, code), await join(fleet.url, code)];
  let phones = seats.map(({ line }) => line);

  const failOver = async () => {
    const owner = await fleet.owner();
    owner.server.child.kill('SIGKILL');
    await vi.waitFor(() => expect(owner.server.child.signalCode).toBe('SIGKILL'), 20_000);
    fleet.remove(owner);
    teacher = await connectInstructor(fleet.url, code, secret);
    phones = await Promise.all(seats.map(({ token }) => connectStudent(fleet.url, code, token)));
    await Promise.all([teacher.next('slide'), ...phones.map((phone) => phone.next('activity'))]);
  };
  const cardOf = (phone) => latest(phone, 'activity')?.activity.card ?? null;
  const playUntil = async (isThere) => {
    while (!isThere()) {
      for (const phone of phones) {
        const card = cardOf(phone);
        if (card !== null) await phone.request('operate', { ref: card.ref, request: card.request });
      }
      const { slide, notes } = latest(teacher, 'slide');
      if (notes.next.does === 'slide' && !isThere()) {
        const cue = { kind: 'slide', move: 'next', act: notes.act, from: slide.index };
        await teacher.request('cue', { ref: newRef(), cue });
      }
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  };
  const isAt = (section) => () => latest(teacher, 'slide').slide.section === section;

  await teacher.next('slide');
  await playUntil(isAt('predict'));
  expect(await phones[0].request('answer', { question: 1, choice: 1 })).toMatchObject({ ok: true });
  await failOver();
  expect(await phones[1].request('answer', { question: 1, choice: 0 })).toMatchObject({ ok: true });
  await playUntil(() => phones.some((phone) => cardOf(phone) !== null));
  await failOver();
  await playUntil(isAt('result'));

  expect(latest(teacher, 'slide').slide.content).toMatchObject({
    headline: STAGED.words.headline,
    votes: [{ counts: [1, 1, 0], right: 1, voters: 2 }],
    changed: 0,
  });
  const { recording } = readRecording(await (await fetch(`${fleet.url}/api/recordings/${id}`)).text());
  const steps = recording.entries.filter(({ ref, command }) => isLessonRef(ref) && command.kind !== 'pace');
  expect(steps.map(({ at }) => at)).toEqual(STAGED.script.steps.map(({ at }) => at));
});
