import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { draw } from '../../shared/base/random.ts';
import { stencilCells, stencilOf } from '../../shared/canvas/stencils.ts';
import { expectAccessible } from '../support/axe.ts';
import { join as joinOnPhone, PHONE } from '../support/browser.ts';
import { join } from '../support/browser-line.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { Teacher } from '../support/teacher.ts';

const stage = new SteppedStage();

const STUDENTS = 30;
const LAPTOP = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;
const WALL = { viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' } as const;

const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const heading = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('heading', { name }).waitFor();

test('a new teacher leads a class from the start page to the theorem, and a student learns the fate of each stroke', async () => {
  const opened = await stage.open({ system: 'single-copy', nodes: 2 });
  onTestFinished(() => opened.close());
  const page = await opened.page('/', LAPTOP);
  const teacher = await Teacher.at(page);
  async function press(name: string): Promise<void> {
    await button(page, name).waitFor();
    await teacher.press(button(page, name));
  }
  await press('Losing the quorum');
  await page.getByText('Students join at').waitFor();
  const code = /console\/([^#/]+)/.exec(page.url())[1];
  // The first to join is in A, the minority.
  const phone = await opened.page(`/j/${code}`, {
    ...PHONE,
    viewport: { width: 390, height: 664 },
    hasTouch: true,
  });
  await joinOnPhone(phone, 'Student 0');
  const students = await stage.clock.during(
    'the class to join',
    Promise.all(
      Array.from({ length: STUDENTS - 1 }, (_, i) => join(opened.origin, code, `Student ${i + 1}`)),
    ),
  );
  const wall = await opened.page(`/screen/${code}`, WALL);
  await heading(phone, 'Get ready to paint');
  await press('Show names on the wall');
  await wall.getByText('Student 0').waitFor();

  const viewOf = ({ line }) => line.all('painting').at(-1).painting;
  /** Each group paints its stencil from the middle outwards, a little at random. */
  async function classPaints(): Promise<void> {
    const { picture, budget } = viewOf(students[0]);
    const rank = (cell: number, group: string) =>
      Math.abs(cell - 40) + (draw(group.charCodeAt(0), cell) % 30);
    const left = Object.fromEntries(
      ['A', 'B'].map((group) => [
        group,
        stencilCells(stencilOf(group), picture.size).sort((a, b) => rank(b, group) - rank(a, group)),
      ]),
    );
    for (let stroke = 0; stroke < budget; stroke++) {
      for (const { line } of students) {
        const cell = left[line.all('class').at(-1).group].pop();
        if (cell !== undefined)
          expect(await line.request('paint', { picture: picture.number, cell })).toEqual({ ok: true });
        await stage.clock.pass(50);
      }
    }
  }
  async function predictCutAndPaint(question: number, cut: () => Promise<void>): Promise<void> {
    await wall.getByText(`0 of ${STUDENTS} answered`).waitFor();
    await phone.getByText('At least one of them waits').tap();
    await Promise.all(students.map(({ line }, i) => line.request('answer', { question, choice: i % 4 })));
    await page.getByText(`${STUDENTS} of ${STUDENTS} answered`).waitFor();
    await cut();
    await heading(phone, 'Paint the house: 3 left');
    await stage.clock.pass(3000);
    // Two cells that the heart has too, and the tip of the roof.
    await button(phone, 'Row 5, column 4: free to paint').dblclick();
    await phone.keyboard.press('ArrowRight');
    await phone.keyboard.press('Enter');
    await button(phone, 'Row 1, column 5: free to paint').tap();
    await heading(phone, 'Now look at the wall');
    await stage.clock.pass(200);
    await classPaints();
  }

  await press('Start painting');
  await heading(wall, 'The first to paint a cell keeps it.');
  await page.getByText(`${STUDENTS} of ${STUDENTS} here`).waitFor();
  await button(phone, 'Pick for me').tap();
  await phone.getByText('1 confirmed as yours.').waitFor();
  await wall.getByRole('img', { name: 'The picture: 1 of 81 cells painted' }).waitFor();
  await expectAccessible(phone);
  await press('Hide picture');
  await wall.getByRole('img', { name: 'The picture is hidden.' }).waitFor();
  await press('Clear picture');
  await wall.getByRole('img', { name: 'The picture: 0 of 81 cells painted' }).waitFor();

  await press('Next: predict');
  await predictCutAndPaint(1, () => press('Cut the network'));
  await heading(wall, 'B can paint. A cannot.');
  await wall.getByRole('img', { name: 'A’s copy of the picture: 0 of 81' }).waitFor();
  await phone.getByText('3 got an error.').waitFor();
  await wall.locator('[data-totals=A]').getByText('waiting').waitFor({ state: 'detached' });
  await press('Heal the network');
  await press('Reveal');
  await heading(phone, 'The system turned away your 3 strokes.');
  await wall.getByText(`8 of ${STUDENTS} predicted it`).waitFor();

  await press('Next: Split brain');
  await predictCutAndPaint(2, () => teacher.swipeBetween('A', 'B'));
  await heading(wall, /cells are promised to two people/);
  for (const screen of [page, wall]) await expectAccessible(screen);
  await teacher.tapCut();
  await press('Reveal');
  await Promise.all([phone.reload(), wall.reload()]);
  await heading(phone, 'You were promised 3 cells. You lost 2.');
  await heading(wall, /strokes were confirmed, then lost/);
  await expectNow(phone.locator('[data-mark=lost]').count()).toBe(2);

  await press('Next: Merging a conflict');
  await predictCutAndPaint(3, () => press('Cut the network'));
  await press('Heal the network');
  await press('Reveal');
  await heading(phone, 'Somebody else owns 2 too.');
  await heading(wall, /cells have two owners/);
  const conflicts = await wall.locator('.copy:not(.covered) [data-mark=conflicting]').count();
  await press('Merge together');
  await heading(phone, 'Who keeps this cell?');
  await button(phone, 'A painter in B').tap();
  await heading(wall, `${conflicts - 1} cells left.`);
  await press('Merge the rest by rule');
  await heading(wall, `Merged: ${conflicts} promises had to be broken.`);
  await press('Compare three systems');
  await heading(wall, /^CAP: /);
  await wall.getByText(`${conflicts} confirmed, then lost`).waitFor();
  await wall.getByText('all three answered everybody, and no cell was promised twice').waitFor();
  for (const screen of [phone, wall]) await expectAccessible(screen);
  await press('End class');
  await press('End the class');
  await heading(page, 'The class has ended');
  await wall.reload();
  await heading(wall, /^CAP: /);
  expect(opened.errors).toEqual([]);
});
