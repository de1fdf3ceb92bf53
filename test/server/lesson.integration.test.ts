import { readFileSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SteppedClock } from '#scripts/support/storyboard/stepped-clock.ts';
import { parseClassroomFile } from '#server/classrooms/state/file-format.ts';
import { startApp, type TestAppOptions } from '../support/app.ts';
import { connectInstructor, join, newRef } from '../support/browser-line.ts';
import { FaultyDisk } from '../support/faulty-disk.ts';
import { advanceTo, playCards, pressNext } from '../support/lesson-line.ts';

vi.setConfig({ testTimeout: 90_000 });

async function open(url: string, body: object): Promise<{ status: number; body: Record<string, string> }> {
  const response = await fetch(`${url}/api/classrooms`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  return { status: response.status, body: (await response.json()) as Record<string, string> };
}

/** A class with its teacher, on a clock that runs only while the test waits. */
async function openOnSteppedClock(options: TestAppOptions = {}) {
  const clock = new SteppedClock();
  const { url, folder, stop } = await startApp({ ...options, clock });
  const wait = <T>(work: Promise<T>) => clock.during('the server', work);
  // Stopping needs the clock too.
  onTestFinished(() => wait(stop()));
  const { body: room } = await wait(open(url, { lesson: '05-both-said-yes' }));
  const [code, secret] = [room['code'] ?? '', room['secret'] ?? ''];
  const teacher = await wait(connectInstructor(url, code, secret));
  const playTo = (section: string) => wait(advanceTo(teacher, section));
  return { url, folder, code, secret, teacher, wait, playTo };
}

// The one lesson that is played in real time.
test('a lesson is given by pressing one button: people act on their cards, bots fill in, and the run says who was right', async () => {
  const { url } = await startApp();
  const { body: room } = await open(url, { lesson: '05-both-said-yes' });
  const [code, secret] = [room['code'] ?? '', room['secret'] ?? ''];
  const teacher = await connectInstructor(url, code, secret);
  const students = [await join(url, code, 'Ana'), await join(url, code, 'Ben'), await join(url, code, 'Cem')];
  for (const { line } of students) playCards(line);

  await advanceTo(teacher, 'predict');
  const ana = students[0]?.line;
  await ana?.next('question', ({ question }) => question !== null);
  for (const [i, { line }] of students.entries())
    await line.request('answer', { question: 1, choice: i === 0 ? 3 : 0 });
  await advanceTo(teacher, 'result');
  const graded = await ana?.next('question', ({ question }) => question?.is === 'graded');
  expect(graded?.question).toMatchObject({ mine: 3, right: [0, 0, 0, 1] });
});

test('the same people are given one lesson after the other, and an act of the instructor’s own ends the lesson', async () => {
  const { url, code, secret, teacher, wait, playTo } = await openOnSteppedClock();
  const give = async (body: object, proof = secret) => {
    const response = await fetch(`${url}/api/classrooms/${code}/lesson`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', Authorization: `Bearer ${proof}` },
      body: JSON.stringify(body),
    });
    return { status: response.status, text: await response.text() };
  };
  const ana = await wait(join(url, code, 'Ana'));
  playCards(ana.line);
  await playTo('predict');
  expect(
    (await wait(ana.line.next('question', ({ question }) => question !== null))).question?.text,
  ).toContain('blue');

  expect((await wait(give({ lesson: '01-who-may-write', ref: newRef() }, ana.token))).status).toBe(403);
  const wrong = await wait(give({ lesson: { id: 'mine', minutes: 'five' }, ref: newRef() }));
  expect(wrong).toMatchObject({ status: 400, text: expect.stringContaining('lesson.minutes') as string });
  const next = { lesson: '13-press-pay-again', ref: newRef() };
  expect((await wait(give(next))).status).toBe(201);
  expect((await wait(give(next))).status).toBe(201);
  const lobby = await wait(teacher.next('slide', ({ slide }) => slide?.lesson.id === '13-press-pay-again'));
  expect(lobby.slide.index).toBe(0);
  await wait(ana.line.next('question', ({ question }) => question === null));
  const { act } = await wait(ana.line.next('part', (part) => part.act > 1));
  expect(act).toBe(2);
  expect((await wait(pressNext(teacher))).ok).toBe(true);

  const form = { system: 'etcd', workload: 'key-value', nodes: 3, groups: 1 };
  const cue = { kind: 'act', forms: [form], overflow: 'refuse' } as never;
  expect((await wait(teacher.request('cue', { ref: newRef(), cue }))).ok).toBe(true);
  await wait(teacher.next('slide', ({ slide }) => slide === null));
});

test('a lesson that is none is refused with the place of the mistake', async () => {
  const { url } = await startApp();
  expect(await open(url, { lesson: '99-no-such' })).toMatchObject({
    status: 400,
    body: { error: { message: 'lesson: there is no lesson 99-no-such' } },
  });
  const { body } = await open(url, { lesson: { id: 'mine', minutes: 'five' } });
  expect(JSON.stringify(body)).toContain('lesson.minutes');
});

test('a scene that is begun twice at once is played once, and a disk that fails meanwhile takes nobody along', async () => {
  const disk = new FaultyDisk();
  const { folder, teacher, wait, playTo } = await openOnSteppedClock({ disk: disk.disk });
  await wait(teacher.next('slide'));
  const replies = await wait(Promise.all([pressNext(teacher), pressNext(teacher)]));
  expect(replies).toEqual([{ ok: true }, { ok: true }]);
  expect((await wait(teacher.next('slide', ({ slide }) => slide.index > 0))).slide.index).toBe(1);
  await playTo('predict');
  const [name = ''] = (await readdir(folder)).filter((one) => one.endsWith('.jsonl'));
  const writes = (await readFile(path.join(folder, name), 'utf8')).match(/"kind":"write"/g);
  expect(writes).toHaveLength(1);

  const people = path.join(folder, name.replace('.jsonl', '.people.json'));
  const reached = () => parseClassroomFile(readFileSync(people, 'utf8'), name).lesson.reached;
  const asked = reached();
  disk.onCall = () => {
    if (reached() > asked) disk.failing.set('rename', 'ENOSPC');
  };
  expect(await wait(pressNext(teacher))).toEqual({ ok: true });
  await wait(teacher.next('slide', ({ slide, notes }) => slide.index > asked && notes.next.does === 'slide'));
});
