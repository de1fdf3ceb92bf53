import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { latestOperation, nodeOf, operate, PHONE, Stage, type BrowserClass } from '../support/browser.ts';
import { leaveOpen } from '../support/left-open.ts';

/** The engine of version 0.1. */
const ENGINE = 5;

describe('a class of version 0.1 that is open while the server is updated', () => {
  const stage = new Stage();
  const left = leaveOpen('etcd', stage.server.dataDir);

  /** The phone of somebody who has a seat. */
  function phoneOf(lesson: BrowserClass, name: string): Promise<Page> {
    const token = left.students.find((student) => student.name === name)?.token ?? '';
    const seat = { name: `quorum-call:seat:${left.code.replace('-', '')}`, value: token };
    const storageState = { cookies: [], origins: [{ origin: lesson.origin, localStorage: [seat] }] };
    return lesson.page(lesson.room.joinUrl, { ...PHONE, storageState });
  }

  const holds = (page: Page, value: string): Promise<void> =>
    page
      .getByRole('region', { name: /^(Your copy|Data on your node)$/ })
      .getByText(value)
      .first()
      .waitFor();

  test('goes on at its students’ phones, at new ones, on the console and on the wall', async () => {
    const lesson = stage.enter(left);
    const ada = await phoneOf(lesson, 'Ada');
    await expect.poll(() => nodeOf(ada)).toBe(left.students.find(({ name }) => name === 'Ada').node);

    const grace = await phoneOf(lesson, 'Grace');
    const barbara = await lesson.student('Barbara');
    for (const page of [grace, barbara]) {
      await operate(page, 'Write', 'green');
      await latestOperation(page, /green.*OK/s);
    }
    await holds(ada, 'green');
    const consolePage = await lesson.console();
    const wall = await lesson.wall();
    await consolePage.getByText('3 of 3 here').waitFor();
    await consolePage.keyboard.press('p');
    await wall.getByText('Eyes up').waitFor();
    await grace.getByRole('heading', { name: 'Paused: eyes up' }).waitFor();

    // New pages have the engine of new classes inside, and load that of this class.
    const loaded = await grace.evaluate(() =>
      performance.getEntriesByType('resource').map(({ name }) => name),
    );
    expect(loaded.some((name) => name.includes(`/engines/${ENGINE}.js`))).toBe(ENGINE !== ENGINE_NUMBER);
  });
});
