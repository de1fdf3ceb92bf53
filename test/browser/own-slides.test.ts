import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { COMPARED_PAGES, pdfPath } from '../slides/pdfs.ts';
import { chooseFile, differenceFromPdftoppm, type ChosenFile } from '../slides/slide-pages.ts';
import {
  ADD_PDF,
  addPdf,
  LAPTOP,
  leadOn,
  newPlan,
  NO_FRAMES,
  press,
  rowsOf,
  slideOn,
  teach,
} from '../slides/teach-slides.ts';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { Stage } from '../support/browser.ts';
import { largeButton } from '../support/dashboard.ts';
import { MAX_DIFFERENCE, WALL } from '../support/saved-image.ts';

const stage = new Stage();

const WHY = 'The backup has not been sent the write yet.';

const storedPdfs = (page: Page) =>
  page.evaluate<number>(`new Promise((resolve) => {
    indexedDB.open('quorum-call-pdfs').onsuccess = ({ target: { result } }) => {
      result.transaction('files').objectStore('files').count().onsuccess = ({ target }) => resolve(target.result);
    };
  })`);

async function deletePlan(page: Page): Promise<void> {
  await press(page, 'Delete this plan');
  await press(page, 'Delete the plan');
  await page.getByRole('link', { name: 'Make your own plan' }).waitFor();
}

test('the wall on another computer shows each kind of page as pdftoppm draws it', async () => {
  const page = await newPlan(stage);
  const scripts: string[] = [];
  page.on('request', (request) => scripts.push(request.url()));
  await page.getByRole('button', { name: ADD_PDF }).waitFor();
  expect(scripts.join()).not.toMatch(/pdf-document|pdfjs/);
  for (const name of Object.keys(COMPARED_PAGES)) await addPdf(page, name);
  expect(scripts.join()).toMatch(/pdf-document/);
  await press(page, 'Done');
  const opened = await teach(stage, page);
  const [wall, phone] = [
    await opened.page(opened.room.screenUrl, { viewport: WALL }),
    await opened.student('Ngozi'),
  ];

  for (const [name, pages] of Object.entries(COMPARED_PAGES)) {
    for (const number of pages) {
      const before = await wall.evaluate(`document.querySelector('[data-pdf-page]')?.src`);
      await leadOn(page, number === 1 ? 'Next: your slides' : 'Next slide', () =>
        wall.waitForFunction(
          (old) =>
            document.querySelector<HTMLImageElement>('[data-pdf-page]')?.complete &&
            document.querySelector<HTMLImageElement>('[data-pdf-page]').src !== old,
          before,
        ),
      );
      const screenshot = await wall.screenshot();
      expect
        .soft(differenceFromPdftoppm(screenshot, name, number), `${name} ${number}`)
        .toBeLessThan(MAX_DIFFERENCE);
      if (number > 1)
        expect
          .soft(differenceFromPdftoppm(screenshot, name, number - 1), 'the page before')
          .toBeGreaterThan(MAX_DIFFERENCE);
    }
    if (name !== 'no-fonts') continue;
    // Only a character map tells which characters these are.
    await press(page, 'Next slide');
    await press(phone, 'Show the slide here');
    await phone.getByText('网络分区').waitFor();
  }
  await phone.getByText('This is page 4 of the lecture.').waitFor();
  await expectAccessible(phone);
  const loaded = await wall.evaluate<string>(
    `performance.getEntriesByType('resource').map(({ name }) => name).join()`,
  );
  expect(loaded).not.toMatch(/pdf-document|pdfjs/);
});

test('a part without a file takes its title and its minutes from the PDF that it is given', async () => {
  const page = await newPlan(stage);
  await press(page, /^Slides in another program/);
  await chooseFile(page, 'Choose a PDF…', pdfPath('lecture'));
  await expect.poll(() => rowsOf(page)).toEqual(['Why replicate? Slides 1 to 40 · 50 minutes']);
});

test('a lecture with a question between its slides goes on with a hidden console, a second one, and a restart', async () => {
  const page = await newPlan(stage);
  await addPdf(page, 'lecture');
  await press(page, 'Split before slide 9');
  await expect
    .poll(() => rowsOf(page))
    .toEqual([
      'Why replicate? Slides 1 to 8 · 10 minutes',
      'Leaders and backups Slides 9 to 40 · 40 minutes',
    ]);
  await expectAccessible(page);
  await press(page, /^Your question…/);
  await page.getByLabel('Question', { exact: true }).fill('Can this write be lost?');
  await page.getByLabel('Answer 1', { exact: true }).fill('Yes');
  await page.getByLabel('Answer 2', { exact: true }).fill('No');
  await page.getByLabel('Right answer').selectOption('Yes');
  await page.getByLabel('Why (optional)').fill(WHY);
  await page.getByLabel('Keep the slide').check();
  await page.getByText('The wall keeps slide 8,').waitFor();
  await press(page, 'Add to the plan');
  await press(page, 'Done');
  const opened = await teach(stage, page);
  const phone = await opened.student('Ngozi');
  const wall = await page.context().newPage();
  await wall.goto(new URL(opened.room.screenUrl, page.url()).href);
  await press(page, 'Next: your slides');
  await slideOn(wall, 1);
  await page.locator('[data-next-page] [alt="Slide 2"]').waitFor();
  await phone.getByRole('heading', { name: 'Look up' }).waitFor();
  await expectAccessible(page);
  await expectAccessible(wall);

  // The server has only the next two pages ready, so the hidden console has to draw the others.
  await page.evaluate(NO_FRAMES);
  for (let count = 0; count < 5; count++) await wall.keyboard.press('PageDown');
  await slideOn(wall, 6);
  await wall.keyboard.press('PageUp');
  await slideOn(wall, 5);

  await stage.server.kill();
  await stage.server.start();
  const second = await opened.page(opened.room.consoleUrl, LAPTOP);
  await slideOn(second, 5);
  for (const number of [6, 7, 8]) {
    await press(second, number === 6 ? 'Return to “Slide 6”' : 'Next slide');
    await slideOn(wall, number);
  }
  const fetched = await phone.evaluate<string>(
    `performance.getEntriesByType('resource').map(({ name }) => name).join()`,
  );
  expect(fetched).not.toContain('slide-image');

  await leadOn(second, 'Next: your question', () =>
    wall.getByRole('heading', { name: 'Can this write be lost?' }).waitFor(),
  );
  await slideOn(wall, 8);
  await press(phone, 'Show the slide here');
  await phone.getByText('This is page 8 of the lecture.').waitFor();
  await expectAccessible(phone);
  await phone.goBack();
  await phone.getByText('Yes', { exact: true }).click();
  await expectAccessible(phone);
  await expectNow(wall.getByText(WHY).count()).toBe(0);
  await expectNow(phone.getByRole('main').innerText()).not.toMatch(/Round|Lobby/);
  // The answer takes the open slide's place.
  await press(phone, 'Show the slide here');
  await slideOn(phone, 8);
  await leadOn(second, /Show/, () => wall.getByText(WHY).waitFor());
  await phone.getByText(WHY).waitFor();
  await leadOn(second, 'Next: your slides', () => slideOn(wall, 9));
  await press(second, 'Back');
  await wall.getByText(WHY).waitFor();
  await press(second, 'Back');
  await wall.getByRole('heading', { name: 'Slide 8' }).waitFor();

  await press(second, 'Ask about this slide');
  await second.getByLabel('Question', { exact: true }).fill('Is this clear?');
  await second.getByLabel('Answer 1', { exact: true }).fill('Yes');
  await second.getByLabel('Answer 2', { exact: true }).fill('No');
  await second.keyboard.press('Enter');
  await wall.getByRole('heading', { name: 'Is this clear?' }).waitFor();
  await slideOn(wall, 8);
  await press(second, 'Back to your slides');
  await slideOn(wall, 9);

  // No console has the file now.
  await page.close();
  for (let count = 0; count < 4; count++) await press(second, 'Next slide');
  await wall.getByRole('main').getByText('Leaders and backups').waitFor();
  await second.getByText('This browser doesn’t have “lecture.pdf”').waitFor();
  await chooseFile(second, 'Choose the PDF…', pdfPath('200-pages'));
  await press(second, 'Use it instead');
  await slideOn(wall, 13);
  await second.getByText('Slide 13 · this part has 9 to 200').waitFor();
});

test('B blanks the wall until the next press, and a number goes only to a slide that has been shown', async () => {
  const page = await newPlan(stage);
  await addPdf(page, 'lecture');
  await press(page, 'Done');
  const opened = await teach(stage, page);
  const wall = await page.context().newPage();
  await wall.goto(new URL(opened.room.screenUrl, page.url()).href);
  await press(page, 'Next: your slides');
  for (const number of [2, 3]) await leadOn(page, 'Next slide', () => slideOn(wall, number));

  const blank = wall.locator('[data-blank]');
  for (const [screen, key, end] of [
    [page, 'b', 'PageDown'],
    [wall, '.', 'PageUp'],
    [page, '.', 'b'],
  ] as const) {
    await screen.keyboard.press(key);
    await blank.waitFor();
    await largeButton(page).filter({ hasText: 'Show the wall again' }).waitFor();
    // A key that follows another this soon counts as a double press.
    await page.evaluate('new Promise((resolve) => setTimeout(resolve, 510))');
    await screen.keyboard.press(end);
    await blank.waitFor({ state: 'detached' });
    await page.getByText('Slide 3 · this part').waitFor();
  }

  await page.keyboard.type('1\n');
  await slideOn(wall, 1);
  await page.keyboard.type('12\n');
  await page
    .getByText(/hasn’t seen slide 12.*Skip to here/)
    .first()
    .waitFor();
  await page.keyboard.type('3\n');
  await slideOn(wall, 3);
});

test('a file that cannot be used is refused with its cause, and the plan stays as it was', async () => {
  const page = await newPlan(stage);
  const lecture = readFileSync(pdfPath('lecture'));
  const named = (name: string, buffer: Buffer): ChosenFile => ({
    name,
    mimeType: 'application/octet-stream',
    buffer,
  });
  const refusals: [ChosenFile, string][] = [
    [pdfPath('locked'), '“locked.pdf” is locked with a password'],
    [pdfPath('501-pages'), 'has 501 pages, and the limit is 500'],
    [named('half.pdf', lecture.subarray(0, lecture.length / 2)), '“half.pdf” is damaged or incomplete'],
    [named('Week 9.pptx', Buffer.from('PK\x03\x04')), '“Week 9.pptx” is a presentation, not a PDF'],
    [named('login.pdf', Buffer.from('<!doctype html>')), '“login.pdf” is not a PDF'],
    [named('empty.pdf', Buffer.alloc(0)), '“empty.pdf” is empty'],
  ];
  for (const [file, message] of refusals) {
    await chooseFile(page, ADD_PDF, file);
    await page.getByRole('alert').getByText(message).waitFor();
  }
  await page.evaluate(`{
    const files = new DataTransfer();
    files.items.add(new File(['%PDF-1.7', new Uint8Array(100 * 1024 * 1024)], 'huge.pdf'));
    Object.assign(document.querySelector('body > input[type=file]'), { files: files.files }).dispatchEvent(new Event('change'));
  }`);
  await page.getByRole('alert').getByText('“huge.pdf” is larger than 100 MB').waitFor();

  const devTools = await page.context().newCDPSession(page);
  const { origin } = new URL(page.url());
  await devTools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1000 });
  await chooseFile(page, ADD_PDF, pdfPath('lecture'));
  await page.getByRole('alert').getByText('the browser’s storage is full').waitFor();
  expect([await rowsOf(page), await storedPdfs(page)]).toEqual([[], 0]);

  // A file that only forbids printing and copying needs no password.
  await devTools.send('Storage.overrideQuotaForOrigin', { origin });
  await addPdf(page, 'restricted');
  expect(await rowsOf(page)).toEqual(['No font is embedded Slides 1 to 2 · 3 minutes']);
});

test('a plan’s file brings its PDF to another browser, where it is rehearsed, copied and removed', async () => {
  const atHome = await newPlan(stage);
  await addPdf(atHome, 'printed');
  await press(atHome, 'Done');
  const downloading = atHome.waitForEvent('download');
  await press(atHome, 'Save as a file');
  const download = await downloading;
  expect(download.suggestedFilename()).toBe('replication.qcplan');

  const page = await stage.newPage(LAPTOP);
  await page.goto(`http://127.0.0.1:${stage.server.port}/lessons`);
  await chooseFile(page, 'Open a plan’s file…', await download.path());
  await page.getByRole('link', { name: 'Rehearse', exact: true }).click();
  const rehearsal = page.frameLocator('iframe[title="Console"]');
  await largeButton(rehearsal).filter({ hasText: 'Next: your slides' }).click();
  await largeButton(rehearsal).filter({ hasText: 'Next slide' }).click();
  await rehearsal.locator('[data-pdf-page][alt="Slide 2"]').waitFor();

  await page.clock.setFixedTime(Date.now() + 3_600_000);
  await page.goto(`http://127.0.0.1:${stage.server.port}/plan/mine`);
  await press(page, 'Make a copy');
  await press(page, 'Done');
  await page.getByRole('heading', { name: 'Copy of Replication' }).waitFor();
  await deletePlan(page);
  expect(await storedPdfs(page), 'the first plan still uses it').toBe(1);
  await page.getByRole('link', { name: /^Replication \d/ }).click();
  await deletePlan(page);
  await expect.poll(() => storedPdfs(page)).toBe(0);

  // A class keeps the file of a plan that has been deleted, until the teacher signs out.
  await teach(stage, atHome);
  await atHome.clock.setFixedTime(Date.now() + 86_400_000);
  await atHome.goto(new URL('/plan/mine', atHome.url()).href);
  await deletePlan(atHome);
  await atHome.getByRole('link', { name: 'Classes', exact: true }).click();
  await press(atHome, /^Sign out/);
  await atHome.getByLabel('Also remove 1 PDF').waitFor();
  await press(atHome, 'Forget the keys and sign out');
  await expect.poll(() => storedPdfs(atHome)).toBe(0);
});
