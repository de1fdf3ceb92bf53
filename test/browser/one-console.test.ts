import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { CORE_CLASSES, OPENING_ROUNDS } from '#shared/lessons/courses.ts';
import { join } from '../support/browser-line.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { WillingStudents } from '../support/browser-students.ts';
import { teach } from '../support/browser-teacher.ts';
import { expectWallOnConsole, fromMenu, largeButton, notesOf, tryWhatIf } from '../support/dashboard.ts';
import { sweepCases } from '../support/sweep.ts';

const stage = new SteppedStage();

const LAPTOP = { viewport: { width: 1366, height: 768 } };
const WALL = { viewport: { width: 1280, height: 720 } };
/** A folder in which the console's every step is saved as a picture. */
const SCREENSHOTS = process.env.SCREENSHOTS;

/** A console and a wall as pages. The students are sockets, who do whatever their phones ask for. */
class Meeting {
  readonly name: string;
  readonly page: Page;
  readonly wall: Page;
  readonly watcher: Awaited<ReturnType<typeof teach>>;
  readonly students: WillingStudents;
  /** The labels that the large button had when it was pressed. */
  readonly pressed: string[] = [];
  #pictures = 0;

  private constructor(
    name: string,
    page: Page,
    wall: Page,
    watcher: Awaited<ReturnType<typeof teach>>,
    students: WillingStudents,
  ) {
    this.name = name;
    this.page = page;
    this.wall = wall;
    this.watcher = watcher;
    this.students = students;
  }

  static async open(name: string, setup: string, size: number): Promise<Meeting> {
    const opened = await stage.open({ ...setupForm(setupOf(setup), 0), overflow: 'share' });
    const watcher = await teach(stage, opened);
    const students = await stage.clock.together(() =>
      Promise.all(Array.from({ length: size }, () => join(opened.origin, opened.room.code))),
    );
    const page = await opened.page(opened.room.consoleUrl, LAPTOP);
    return new Meeting(
      name,
      page,
      await opened.page(opened.room.screenUrl, WALL),
      watcher,
      new WillingStudents(stage, watcher.line, students),
    );
  }

  /** Presses only the large button, and checks the console before each press. */
  async teachUntil(stop: RegExp): Promise<void> {
    const button = largeButton(this.page);
    for (let turns = 0; ; turns++) {
      expect(turns, this.pressed.join(' › ')).toBeLessThan(200);
      await this.students.takePart();
      await this.check();
      const label = await button.innerText();
      if (stop.test(label)) return;
      if (/…$|^Choose a lesson|^Another lesson/.test(label)) await stage.clock.pass(2000);
      else await this.press(label);
    }
  }

  async press(label: string): Promise<void> {
    this.pressed.push(label);
    await stage.clock.request(() => largeButton(this.page).click());
  }

  async check(): Promise<void> {
    const place = `${this.name} ${String(++this.#pictures).padStart(3, '0')}`;
    const slide = this.watcher.view()?.slide;
    if (slide) await this.wall.locator(`[data-slide="${slide.index}"]`).waitFor();
    // For a few seconds, the name of a new round's system covers its first steps.
    await this.wall.locator('main h2[lang=en]').waitFor({ state: 'detached' });
    await expectWallOnConsole(this.page, this.wall, `${place}, after “${this.pressed.at(-1)}”`);
    await expect.poll(() => notesOf(this.page).innerText(), { message: place }).not.toBe('');
    if (SCREENSHOTS === undefined) return;
    await mkdir(SCREENSHOTS, { recursive: true });
    await this.page.screenshot({ path: path.join(SCREENSHOTS, `${place}.png`) });
  }
}

const ENDS = [/^Start meeting 2/, /^Start meeting 3/, /^End class/];
const meetings = OPENING_ROUNDS.flatMap(({ setup }, index) =>
  sweepCases([5, 120], (size) => size === 5).map((size) => ({ number: index + 1, setup, size })),
);

test.each(meetings)(
  'at every step of meeting $number with $size students, the console has the wall’s words and numbers, and notes',
  { timeout: 400_000 },
  async ({ number, setup, size }) => {
    const meeting = await Meeting.open(`meeting ${number} of ${size}`, setup, size);
    await meeting.teachUntil(ENDS[number - 1]);
    expect(meeting.watcher.view().slide.lesson.id).toBe(CORE_CLASSES[number - 1].at(-1));
    expect(meeting.pressed).toEqual(
      expect.arrayContaining(['Cut the network', 'Heal the network', 'Reveal']),
    );
    // Only the first slide of an answer shows it.
    expect(meeting.pressed.join()).not.toMatch(/show the answer,Next: show the answer/);
  },
);

test(
  'a teacher goes back, tries a what-if, cuts at the wrong moment and finishes, and the result stays',
  { timeout: 200_000 },
  async () => {
    const meeting = await Meeting.open('improvised', 'quorum-loss', 14);
    const { page, wall } = meeting;
    const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
    const step = (name: string) =>
      page.locator('[aria-current=step]').getByText(name, { exact: true }).waitFor();
    await meeting.teachUntil(/^Next: Split brain/);
    await button('Watch one in slow motion').waitFor();
    const result = await wall.getByRole('main').innerText();
    const expectSameResult = () => expect.poll(() => wall.getByRole('main').innerText()).toBe(result);

    await stage.clock.request(() => button('Back').dblclick());
    await step('Heal');
    await meeting.check();
    await stage.clock.request(() => page.keyboard.press('PageUp'));
    await step('Cut');
    await wall.getByRole('heading', { name: 'B can paint. A cannot.' }).waitFor();
    await notesOf(page).getByText('You are looking back.').waitFor();
    await meeting.check();
    await meeting.press('Forward to “Heal”');
    await step('Heal');
    await meeting.press('Return to “Result”');
    await expectSameResult();

    await stage.clock.request(() => tryWhatIf(page, 'What if the leader is on the small side?'));
    await step('Predict');
    await meeting.teachUntil(/^Return to Losing the quorum/);
    await stage.clock.request(() => button('Return to Losing the quorum').click());
    await expectSameResult();
    await meeting.check();

    const link = (state: string) =>
      page.locator('[data-small-map]').getByRole('button', { name: `Group B: ${state}` });
    await stage.clock.request(() => link('up').click());
    await link('cut').waitFor();
    await notesOf(page).getByText('That changes nothing in the result, which is final.').waitFor();
    await meeting.check();
    await meeting.press('Heal the network');
    await expectSameResult();
    await button('All controls').click();
    await button('Undo: Healed the network (this cuts it again)').waitFor();
    await meeting.check();

    await stage.clock.request(() => fromMenu(page, 'Finish for today'));
    await wall.getByText(/saved/).first().waitFor();
    await page.getByRole('link', { name: 'Go to the class’s page' }).click();
    await page
      .getByRole('link', { name: 'Settings' })
      .or(page.getByRole('tab', { name: 'Settings' }))
      .click();
    await page.getByRole('link', { name: 'End class' }).click();
    await button('End the class').click();
    await page.getByRole('heading', { name: 'The class has ended' }).waitFor();
    await expectNow(page.evaluate(() => location.search)).toBe('');
  },
);
