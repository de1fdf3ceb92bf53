import path from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { addPdf, LAPTOP, press, slideOn } from '../slides/teach-slides.ts';
import { expectAccessible } from '../support/axe.ts';
import { join } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { largeButton, notesOf } from '../support/dashboard.ts';

const stage = new SteppedStage();

/** A folder in which the wall and the console are saved as pictures. */
const SCREENSHOTS = process.env.SCREENSHOTS;
const STUDENTS = Number(process.env.STUDENTS ?? 5);
const QUESTION = 'Can this write be lost?';
const STORED_PLAN = 'quorum-call:plan:mine';

/** Slides 1 and 2, a question beside slide 2, a case, a round, a lesson, and slide 3. */
async function openLecture(page: Page) {
  const origin = `http://127.0.0.1:${stage.server.port}`;
  await page.goto(`${origin}/icon.svg`);
  const store = (items: object[]) =>
    page.evaluate(
      ([name, plan]) => localStorage.setItem(name, plan),
      [STORED_PLAN, JSON.stringify({ version: 2, id: 'mine', title: 'Replication', items })],
    );
  await store([]);
  await page.goto(`${origin}/plan/mine?edit`);
  await addPdf(page, 'lecture');
  const [deck] = JSON.parse(await page.evaluate((name) => localStorage.getItem(name), STORED_PLAN)).items;
  const question = { text: QUESTION, choices: [{ text: 'Yes' }, { text: 'No' }], keepsPicture: true };
  await store([
    { ...deck, id: 'a', pdf: { ...deck.pdf, last: 2 } },
    { id: 'q', kind: 'question', question, key: 0 },
    { id: 'c', kind: 'case', skill: 'who-can-write', level: 1 },
    { id: 'r', kind: 'round', part: 'live-class', steps: ['split-brain'] },
    { id: 'l', kind: 'lesson', part: '04-one-copy' },
    { ...deck, id: 'b', pdf: { ...deck.pdf, first: 3, last: 3 } },
  ]);
  await page.goto(`${origin}/plan/mine`);
  const opening = page.waitForResponse('**/api/classrooms');
  await press(page, 'Teach');
  return stage.enter(await (await opening).json());
}

test(
  'Back leads from the last slide to the first, and the large button forward again',
  { timeout: 300_000 },
  async () => {
    const page = await stage.newPage(LAPTOP);
    const opened = await openLecture(page);
    const wall = await opened.wall();
    const phone = await opened.student('Ngozi');
    const others = await stage.clock.together(() =>
      Promise.all(Array.from({ length: STUDENTS - 1 }, () => join(opened.origin, opened.room.code))),
    );
    async function photograph(name: string): Promise<void> {
      if (SCREENSHOTS === undefined) return;
      for (const [screen, shown] of Object.entries({ wall, console: page, phone }))
        await shown.screenshot({ path: path.join(SCREENSHOTS, `${name}-${screen}.png`) });
    }
    async function answer(): Promise<void> {
      for (const [index, { line }] of others.entries()) {
        const { question } = line.all('question').at(-1);
        if (question?.is === 'open' && question.mine === null)
          await line.request('answer', { question: question.number, choice: index % 2 });
      }
    }

    const reachedEnd = () => page.getByText('Slide 3 · this part').isVisible();
    for (let presses = 0; !(await reachedEnd()); presses++) {
      expect(presses, 'the plan ends').toBeLessThan(120);
      await stage.clock.together(answer);
      await stage.clock.pass((await largeButton(page).innerText()).startsWith('Heal') ? 15_000 : 1500);
      // A press that follows another at once counts as a double press.
      await page.evaluate('new Promise((resolve) => setTimeout(resolve, 510))');
      await page.keyboard.press('PageDown');
      await stage.clock.settled();
    }
    await slideOn(wall, 3);

    const heading = (name: string | RegExp) => () => wall.getByRole('heading', { name }).first().waitFor();
    const text = (words: string | RegExp) => () => wall.getByText(words).first().waitFor();
    const screens: [string, () => Promise<unknown>][] = [
      ['summary', heading(/^A single copy is always consistent/)],
      ['lesson-result', heading(/^Five copies serve/)],
      ['round-result', text('After the heal')],
      ['cut', heading(/^The network is cut/)],
      ['case', text('Practice')],
      ['question', () => Promise.all([text(QUESTION)(), slideOn(wall, 2)])],
      ['slide-2', heading('Slide 2')],
      ['slide-1', heading('Slide 1')],
    ];
    for (const [name, isShown] of screens) {
      await stage.clock.request(() => press(page, 'Back'));
      await isShown();
      await notesOf(page).getByText('The class is at “Slide 3”. Nothing is undone.').waitFor();
      await phone.getByRole('heading', { name: 'Look up' }).waitFor();
      await photograph(name);
      await expectAccessible(wall);
    }
    await expectAccessible(page);
    await page.getByRole('button', { name: 'Back', exact: true, disabled: true }).waitFor();

    await page.reload();
    for (const [, isShown] of screens.toReversed().slice(1)) {
      await stage.clock.request(() =>
        largeButton(page)
          .filter({ hasText: /^Forward to/ })
          .click(),
      );
      await isShown();
    }
    await stage.clock.request(() => press(page, 'Return to “Slide 3”'));
    await slideOn(wall, 3);
  },
);
