import { expect, test } from 'vitest';
import { CANVAS_SETUPS } from '#shared/boards/canvas/setups.ts';
import { join, PHONE, type BrowserClass } from '../support/browser.ts';
import { newRef } from '../support/browser-line.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';

const stage = new SteppedStage();
const PREFETCH_TIMEOUT_MS = 90_000;

/** A student who has waited in the lobby, and the scripts and styles that their phone downloads from then on. */
async function joinEarly(form: object) {
  const opened = await stage.open(form);
  const phone = await opened.page(opened.room.joinUrl, PHONE);
  // Shortens the pauses between downloads.
  await phone.evaluate(() => {
    performance.setResourceTimingBufferSize(10_000);
    const { random } = Math;
    Math.random = () => random() / 1000;
  });
  const list = phone.waitForResponse(/\.js\.json$/, { timeout: PREFETCH_TIMEOUT_MS });
  await join(phone, 'Ada');
  const files: string[] = await (await list).json();
  const missing = () =>
    phone.evaluate((names) => {
      const loaded = performance.getEntriesByType('resource').map(({ name }) => name.split('/').at(-1));
      return names.filter((name) => !loaded.includes(name));
    }, files);
  await expect.poll(missing).toEqual([]);
  const since = await phone.evaluate(() => performance.now());
  // A file from the cache transfers nothing.
  const downloaded = () =>
    phone.evaluate(
      (start) =>
        (performance.getEntriesByType('resource') as PerformanceResourceTiming[])
          .filter(
            ({ name, startTime, transferSize }) =>
              startTime > start && transferSize > 0 && /\.(?:js|css)$/.test(name),
          )
          .map(({ name }) => name),
      since,
    );
  return { opened, phone, files, downloaded };
}

async function playToQuestion(opened: BrowserClass): Promise<void> {
  const teacher = await teach(stage, opened);
  await teacher.nextUntil(() => teacher.view().slide.content.kind === 'question');
}

test('three rounds, a lesson on another system and the ending make a phone download nothing', async () => {
  const { opened, phone, files, downloaded } = await joinEarly({
    system: 'etcd',
    workload: 'canvas',
    nodes: 3,
  });
  const { line, cue, everywhere } = await teach(stage, opened);
  for (const [round, { system, workload }] of CANVAS_SETUPS.entries()) {
    const forms = [{ system, workload, nodes: 3, spares: 0, knobs: {} }];
    if (round > 0) await cue({ kind: 'act', forms, overflow: 'share' });
    for (const move of ['remove-bots', 'clear'])
      await cue({ kind: 'canvas', move, picture: line.all('canvas').at(-1).canvas.picture.number });
    await phone.getByRole('button', { name: 'Pick for me' }).click();
    await phone.getByTestId('cell-label').getByText('Yours').waitFor();
  }

  const lesson = fetch(`${opened.origin}/api/classrooms/${opened.room.code}/lesson`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${opened.room.secret}` },
    body: JSON.stringify({ lesson: '07-apples-are-back', ref: newRef() }),
  });
  expect((await lesson).status).toBeLessThan(300);
  await playToQuestion(opened);
  await phone.getByRole('button', { name: /Only bread/ }).waitFor();
  await everywhere({ kind: 'end' });
  await phone.getByRole('button', { name: 'Save my class' }).waitFor();
  await expectNow(downloaded()).toEqual([]);
  expect(files.filter((name) => /^(?:translation|codemirror)-/.test(name))).toEqual([]);
});

test('a lesson’s first steps make a phone download nothing', async () => {
  const { opened, phone, downloaded } = await joinEarly({ lesson: '05-both-said-yes' });
  await playToQuestion(opened);
  await phone.getByRole('button', { name: /^4 / }).waitFor();
  await phone.getByRole('button', { name: 'Inside your node' }).click();
  await expectNow(downloaded()).toEqual([]);
});
