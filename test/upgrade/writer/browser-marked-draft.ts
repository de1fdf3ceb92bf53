import { readFileSync } from 'node:fs';
import type { Browser } from 'playwright-core';
import { HomeworkPage } from '../homework-page.ts';
import { button, closeAndReadStorage, field, open, withBrowser } from './browser.ts';
import type { Release } from './release.ts';

const LESSON = '34-quorums-by-hand';

/** A teacher has raised both quorums, and has not yet reread the slides that this marks. */
async function writeMarkedDraft(release: Release, browser: Browser, url: string) {
  const page = await open(browser, `${url}/editor/${LESSON}`);
  await page.getByRole('status').filter({ hasText: 'Ready to teach' }).waitFor();
  const title = await field(page, 'Title').inputValue();
  await page.getByRole('radio', { name: 'The experiment' }).check();
  await page
    .getByText(/^Settings: /)
    .first()
    .click();
  for (const quorum of ['Write quorum (W)', 'Read quorum (R)']) {
    await field(page, quorum).fill('3');
    await field(page, quorum).blur();
  }
  await button(page, '2 Only the read').click();
  await button(page, 'Go through the 5 slides').waitFor();
  release.save('browser/marked-draft.json', { title, storage: await closeAndReadStorage(page.context()) });
}

/** A result file with a student ID, and with the quorums that the student chose. */
async function writeDesignResult(release: Release, browser: Browser, url: string) {
  const page = await open(browser, `${url}/solo.html#homework&lesson=${LESSON}`);
  const homework = new HomeworkPage(page);
  await homework.playUntil(() => page.getByText('Write blue to these copies').first().isVisible());
  for (const name of [/^n1/, /^n4/, /^3$/]) await page.getByRole('button', { name }).click();
  await homework.playUntil(() => page.getByText('A bot chose').first().isVisible());
  await button(page, 'My results').click();
  await page.getByLabel('Your name').fill('Zoë');
  await page.getByLabel('Student ID').fill('007');
  release.save('design-result.json', readFileSync(await homework.saveResultFile()));
  await page.context().close();
}

/** What browsers store, and save as files, since 1.1.0. */
export function writeMarkedDraftFixtures(release: Release): Promise<void> {
  return withBrowser(release, async (browser, url) => {
    await writeMarkedDraft(release, browser, url);
    await writeDesignResult(release, browser, url);
  });
}
