import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import type { Command } from '#shared/engine/command.ts';
import { expectAccessible } from '../support/axe.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { CUT, HEAL, request } from '../support/guided-run.ts';

const stage = new SteppedStage();

const STORY = [
  'The network is partitioned: A and B can write independently.',
  'Split brain: A confirmed 1 write to cart and B confirmed 1, each without asking the other.',
  'The network has healed, but the copies of cart still differ.',
  'The copies of cart hold 2 conflicting versions, “bread” and “cheese”, which somebody must merge.',
  'The versions of cart were merged, and no confirmed write was lost.',
];

test('the closing wall, the replay and the report tell the same story', async () => {
  const lesson = await stage.open({ system: 'vector-clock', workload: 'cart', nodes: 5 });
  const line = await connectInstructor(lesson.origin, lesson.room.code, lesson.room.secret);
  const give = async (command: Command, ms: number): Promise<void> => {
    expect(await line.request('command', { ref: newRef(), command })).toMatchObject({ ok: true });
    await stage.clock.pass(ms);
  };
  await give(CUT, 2000);
  await give(request('n1', 'add', 'cart', 'bread'), 300);
  await give(request('n5', 'add', 'cart', 'cheese'), 11_000);
  await give(HEAL, 15_000);
  await give(request('n2', 'remove', 'cart', 'cheese'), 2000);
  const wall = await lesson.wall();
  await wall.locator('[data-stage]').waitFor();
  await give({ kind: 'end' }, 0);
  for (const sentence of STORY) await wall.getByText(sentence).waitFor();
  await expectAccessible(wall);

  const replay = await lesson.page(`/replay/${lesson.room.id}?tools`, {
    viewport: { width: 1366, height: 768 },
  });
  const chapters = replay.getByRole('region', { name: 'Turning points' }).getByRole('button');
  await chapters.filter({ hasText: 'Merged' }).waitFor();
  await expect.poll(() => chapters.locator('span').allInnerTexts()).toEqual(STORY);
  await chapters.filter({ hasText: 'Diverged' }).click();
  await replay.getByRole('img', { name: /bread.*cheese/s }).waitFor();
  await expectAccessible(replay);

  await replay.getByRole('radio', { name: 'What if' }).check();
  await replay.getByRole('combobox', { name: /^System/ }).selectOption('etcd');
  await replay
    .getByRole('heading', { name: /^Switching to “etcd” causes 0 conflicts instead of 1/ })
    .waitFor();
  await replay.getByText('In return: 1 not served instead of 0.').waitFor();

  await replay.getByRole('radio', { name: 'Files' }).check();
  const save = replay.getByRole('button', { name: 'Report (HTML)' });
  const [download] = await Promise.all([replay.waitForEvent('download'), save.click()]);
  const file = path.join(tmpdir(), `quorum-call-story-${process.pid}.html`);
  await download.saveAs(file);
  await replay.goto(pathToFileURL(file).href);
  const moments = replay.locator('[data-chapter] .moment');
  await expect.poll(() => moments.locator('.notes').allInnerTexts()).toEqual(STORY);
  await moments
    .nth(1)
    .getByRole('img', { name: /bread.*cheese/s })
    .waitFor();
});
