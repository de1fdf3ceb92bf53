import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { classPath } from '#client/src/ui/router.ts';
import { PDF_HASH_LENGTH } from '#shared/plans/pdf-pages.ts';
import { pdfPath } from '../slides/pdfs.ts';
import { chooseFile } from '../slides/slide-pages.ts';
import { request } from '../support/api.ts';
import { expectAccessible } from '../support/axe.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { largeButton } from '../support/dashboard.ts';
import { IS_FULL_SWEEP } from '../support/sweep.ts';
import { LiveClass } from './live-class.ts';

const stage = new SteppedStage();

/** A folder in which the screens are saved as pictures. */
const SCREENSHOTS = process.env.SCREENSHOTS;
const INCLUDE = 'Include the slides that were shown';
const QUESTION = {
  text: 'Who can still write?',
  choices: [{ text: 'Two' }, { text: 'Three' }],
  keepsPicture: true,
};

async function photograph(page: Page, name: string, fullPage = true): Promise<void> {
  if (SCREENSHOTS !== undefined)
    await page.screenshot({ path: path.join(SCREENSHOTS, `${name}.png`), fullPage });
}

function slides(id: string, name: string, pdf: object) {
  const hash = createHash('sha256')
    .update(readFileSync(pdfPath(name)))
    .digest('hex')
    .slice(0, PDF_HASH_LENGTH);
  return { id, kind: 'pause', title: id, minutes: 10, pdf: { hash, name: `${name}.pdf`, ...pdf } };
}

/** A class whose teacher leafs through the slides on another device, so this browser lacks the PDF. */
async function openLecture(items: readonly object[]) {
  const live = await LiveClass.open(stage, { students: 8, phone: { viewport: { width: 390, height: 664 } } });
  const { console: page, opened } = live;
  const code = /console\/([^#/?]+)/.exec(page.url())[1].replace('-', '');
  const secret = await page.evaluate((name) => localStorage.getItem(name), `quorum-call:instructor:${code}`);
  const teachingPlan = { version: 3, id: 'mine', title: 'Replication', items };
  await stage.clock.request(() =>
    request(opened.origin, `POST /api/classrooms/${code}/teaching-plan`, secret, { teachingPlan }),
  );
  const device = await connectInstructor(opened.origin, code, secret);
  const cue = async (sent: object) =>
    expect(await stage.clock.together(() => device.raw('cue', { ref: newRef(), cue: sent }))).toMatchObject({
      ok: true,
    });
  async function show(item: string, first: number, last: number): Promise<void> {
    await cue({ kind: 'plan-item', item });
    for (let number = first + 1; number <= last; number++)
      await expect
        .poll(() => stage.clock.together(() => device.request('turn-page', { item, page: number })))
        .toMatchObject({ ok: true });
  }
  async function openClassPage(): Promise<void> {
    await cue({ kind: 'saved-notice', shown: true });
    const headers = { authorization: `Bearer ${secret}` };
    const { id } = await (
      await fetch(`${opened.origin}/api/classrooms/${code}/progress`, { headers })
    ).json();
    await page.goto(opened.origin + classPath(id));
  }
  return { live, page, cue, show, openClassPage };
}

async function saveFile(page: Page): Promise<string> {
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save the file' }).click();
  const html = readFileSync(await (await downloading).path(), 'utf8');
  await page.getByRole('dialog', { name: 'Check your downloads' }).last().waitFor();
  await page.keyboard.press('Escape');
  return html;
}

async function expectAnnouncedSize(page: Page, count: number, html: string): Promise<void> {
  const announced = await page.getByText(`With ${count} slides, the file will be about`).innerText();
  const [, amount, unit] = /([\d.]+) (kB|MB)/.exec(announced);
  const ratio = (Number(amount) * (unit === 'kB' ? 1e3 : 1e6)) / Buffer.byteLength(html);
  expect(Math.abs(ratio - 1)).toBeLessThan(0.06);
}

test('the file has the slides that were shown in their place, without notes, later steps or later slides', async () => {
  // Slide 2 has the pages 2 to 4, and slide 3 the pages 5 and 6.
  const deck = { pageCount: 7, half: 'left', steps: [1, 3, 2, 1] };
  const { live, page, cue, show, openClassPage } = await openLecture([
    slides('Quorums', 'beamer-notes', { ...deck, first: 1, last: 3 }),
    { id: 'who', kind: 'question', question: QUESTION, key: 1 },
    { id: 'live', kind: 'round', part: 'live-class' },
    slides('Reading', 'beamer-notes', { ...deck, first: 5, last: 7 }),
  ]);
  const press = (label: string) =>
    stage.clock.request(() => largeButton(page).filter({ hasText: label }).click());
  await show('Quorums', 1, 3);
  await cue({ kind: 'ask', question: QUESTION, key: 1, item: 'who', interrupts: true });
  await live.tap(live.phone.getByRole('button', { name: 'Three' }));
  await live.othersVote(0, 1);
  await press('Show the answer');
  await cue({ kind: 'ready-setup', setup: 'quorum-loss', item: 'live' });
  await press('Next: predict');
  await live.othersVote(0, 1, 2);
  await press('Show the votes');
  await press('Cut the network');
  await stage.clock.pass(3000);
  await live.othersPaint([]);
  await stage.clock.pass(10_000);
  await live.heal();
  await press('Reveal');
  await show('Reading', 5, 5);
  await openClassPage();

  const cards = page.getByRole('region', { name: 'Replication' }).getByRole('heading', { level: 3 });
  await expect
    .poll(() => cards.allInnerTexts())
    .toEqual([
      'Quorums · Slides 1 to 2',
      QUESTION.text,
      expect.stringMatching(/^Round 1: [^(]*$/),
      'Reading · Slide 3',
    ]);
  await photograph(page, 'class-page');
  const replay = await page.getByRole('link', { name: 'Quorums · Slides 1 to 2' }).getAttribute('href');
  await page.getByRole('button', { name: 'Send to absent students' }).click();
  const withoutSlides = await saveFile(page);
  expect(withoutSlides).not.toContain('data:image');
  expect(withoutSlides).toContain('That slide is not included');

  await page.getByLabel(INCLUDE).check();
  await page.getByText('This browser doesn’t have “beamer-notes.pdf”').waitFor();
  await chooseFile(page, 'Choose the PDF…', pdfPath('beamer-notes'));
  await page.getByText('With 3 slides').waitFor();
  await expectAccessible(page);
  await photograph(page, 'dialog', false);
  const html = await saveFile(page);
  await expectAnnouncedSize(page, 3, html);
  const words = html.replaceAll(/data:image[^"]*/g, '');
  expect(words).toContain('Two of them are cut off.');
  expect(words).not.toMatch(
    /Secret|still accept writes|meets the latest write|Any two majorities|beamer-notes|not included/,
  );

  const reader = await stage.newPage({ viewport: { width: 390, height: 664 } });
  await reader.setContent(html);
  const shapes = () =>
    reader
      .locator('img')
      .evaluateAll((images: HTMLImageElement[]) =>
        images.map(({ alt, naturalWidth, naturalHeight }) => `${alt}: ${naturalWidth} by ${naturalHeight}`),
      );
  await expect.poll(shapes).toEqual([1, 2, 2, 3].map((number) => `Slide ${number}: 1280 by 720`));
  await expectNow(reader.evaluate('document.documentElement.scrollWidth')).toBe(390);
  await photograph(reader, 'file-390-closed');
  const result = reader.getByText('After the heal').first();
  await expectNow(result.isVisible()).toBe(false);
  for (const question of await reader
    .getByRole('group')
    .filter({ has: reader.getByRole('radio') })
    .all())
    await question.getByRole('radio').first().check();
  await result.waitFor();
  const picture = await reader.getByRole('img', { name: 'The picture after the heal' }).boundingBox();
  expect(picture.height).toBeGreaterThan(100);
  await expectAccessible(reader);
  await photograph(reader, 'file-390');
  await reader.setViewportSize({ width: 1366, height: 768 });
  await photograph(reader, 'file-1366');

  await page.goto(new URL(replay, page.url()).href);
  await page.getByText('The teacher showed their own slides here.').first().waitFor();
  await photograph(page, 'player-slides', false);
  await page.getByRole('button', { name: 'Question about slide 2' }).click();
  await page.getByText('That slide is not included here.').first().waitFor();
  await photograph(page, 'player-question', false);

  await live.phone.getByRole('button', { name: 'Back to my screen' }).click();
  await live.phone.getByRole('button', { name: 'Menu' }).click();
  await live.phone.getByRole('button', { name: 'My class', exact: true }).click();
  const own = live.phone.getByRole('listitem').filter({ hasText: 'Question about slide 2' });
  await own.getByText('Your answer: Three').waitFor();
  await own.getByText('Right', { exact: true }).waitFor();
  await own.scrollIntoViewIfNeeded();
  await photograph(live.phone, 'my-class', false);
});

test('a long lecture shows its progress, and can be cancelled', async () => {
  const count = IS_FULL_SWEEP ? 200 : 30;
  const { page, show, openClassPage } = await openLecture([
    slides('Everything', '200-pages', { pageCount: 200, first: 1, last: 200 }),
  ]);
  await show('Everything', 1, count);
  await openClassPage();
  await page.getByRole('button', { name: 'Send to absent students' }).click();
  await page.getByLabel(INCLUDE).check();
  await chooseFile(page, 'Choose the PDF…', pdfPath('200-pages'));
  await page.getByText(new RegExp(`Preparing the slides: [1-9]\\d* of ${count}`)).waitFor();
  await page.getByRole('button', { name: 'Cancel' }).click();
  expect(await saveFile(page)).not.toContain('data:image');

  await page.getByLabel(INCLUDE).check();
  await page.getByText(`With ${count} slides`).waitFor({ timeout: 180_000 });
  const html = await saveFile(page);
  await expectAnnouncedSize(page, count, html);
  expect(html.match(/data:image/g)).toHaveLength(count);
});
