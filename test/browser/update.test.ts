import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { latestOperation, nodeOf, operate, PHONE, Stage, type BrowserClass } from '../support/browser.ts';
import { openSinceBefore } from '../support/earlier-pages.ts';
import { leaveOpen } from '../support/left-open.ts';

/** The engine of version 0.1. */
const ENGINE = 5;

describe('a class of version 0.1 that is open while the server is updated', () => {
  const stage = new Stage();
  const left = leaveOpen('etcd', stage.server.dataDir);

  /** The phone of somebody who has a seat. */
  function phoneOf(lesson: BrowserClass, name: string, prepare?: typeof openSinceBefore): Promise<Page> {
    const token = left.students.find((student) => student.name === name)?.token ?? '';
    const seat = { name: `quorum-call:seat:${left.code.replace('-', '')}`, value: token };
    const storageState = { cookies: [], origins: [{ origin: lesson.origin, localStorage: [seat] }] };
    return lesson.page(lesson.room.joinUrl, { ...PHONE, storageState }, prepare);
  }

  /** Writes at a page of version 0.1, which has other words. */
  async function writeBefore(page: Page, value: string): Promise<void> {
    const dock = page.getByRole('region', { name: 'Do something' });
    await dock.getByRole('textbox').fill(value);
    await dock.getByRole('button', { name: /^Write/ }).click();
    await latestOperation(page, new RegExp(`${value}.*ok`, 's'));
  }

  const holds = (page: Page, value: string): Promise<void> =>
    page
      .getByRole('region', { name: /^(Your copy|Data on your node|What your node holds)$/ })
      .getByText(value)
      .first()
      .waitFor();

  test('goes on at phones and a console that stay as they were, at new ones, and on the wall', async () => {
    const lesson = stage.enter(left);
    const before = await phoneOf(lesson, 'Ada', openSinceBefore);
    await writeBefore(before, 'violet');
    const grace = await phoneOf(lesson, 'Grace');
    const barbara = await lesson.student('Barbara');
    for (const page of [grace, barbara]) {
      await operate(page, 'Write', 'green');
      await latestOperation(page, /green.*OK/s);
    }
    await holds(before, 'green');
    const consolePage = await lesson.page(
      lesson.room.consoleUrl,
      { viewport: { width: 1366, height: 768 } },
      openSinceBefore,
    );
    const wall = await lesson.wall();
    await consolePage.getByText('3 of 5 here').waitFor();
    await wall.locator('[data-stage]').waitFor();

    // The next update comes in the middle of the lesson, and nobody touches the pages.
    await stage.server.kill();
    await stage.server.start();
    await writeBefore(before, 'orange');
    for (const page of [grace, barbara]) await holds(page, 'orange');
    // The console drops commands until it has reconnected, and only then can it show this write.
    await consolePage.getByText('colour = orange').first().waitFor();
    await consolePage.getByText('3 of 5 here').waitFor();
    await consolePage.getByRole('button', { name: /^Pause all/ }).click();
    await wall.getByText('Eyes up').waitFor();
    await grace.getByRole('heading', { name: 'Paused: eyes up' }).waitFor();
    await Promise.all([consolePage.close(), wall.close()]);

    // A reload brings the new page, and the same node.
    const node = await nodeOf(before);
    await before.context().unrouteAll();
    await before.reload();
    await before.getByText('Your teacher has paused time').waitFor();
    await holds(before, 'orange');
    await expect.poll(() => nodeOf(before)).toBe(node);

    // New pages have the engine of new classes inside, and load that of this class.
    const loaded = await grace.evaluate(() =>
      performance.getEntriesByType('resource').map(({ name }) => name),
    );
    expect(loaded.some((name) => name.includes(`/engines/${ENGINE}.js`))).toBe(ENGINE !== ENGINE_NUMBER);
  });
});
