import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { expect, test } from 'vitest';
import { english } from '#shared/lessons/english/index.ts';
import { operatorSessionOf, request } from '../support/api.ts';
import { expectAccessible } from '../support/axe.ts';
import { join } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';

const stage = new SteppedStage();

const [BEGUN, OTHER] = ['04-one-copy', '31-box-office'];
/** A folder in which each page is saved as a picture. */
const SCREENSHOTS = process.env.SCREENSHOTS;

test(
  'a class outside the core course is found again on a small phone, from its first student until it is gone',
  { timeout: 180_000 },
  async () => {
    const opened = await stage.open({ lesson: BEGUN });
    const { origin, room } = opened;
    const teacher = await teach(stage, opened);
    const student = await stage.clock.together(() => join(origin, room.code));
    const page = await opened.page(room.consoleUrl, {
      viewport: { width: 320, height: 568 },
      colorScheme: 'dark',
    });
    const press = (name: string | RegExp) => page.getByRole('button', { name }).click();
    async function look(name: string): Promise<void> {
      await expect
        .poll(() => page.evaluate(() => document.documentElement.scrollWidth), { message: name })
        .toBe(320);
      await expectAccessible(page);
      if (SCREENSHOTS === undefined) return;
      await mkdir(SCREENSHOTS, { recursive: true });
      await page.screenshot({
        path: path.join(SCREENSHOTS, `${name}.png`),
        fullPage: name.startsWith('class'),
      });
    }

    // This browser did not open the class, and knows it only from its private link.
    await page.getByRole('button', { name: 'Start the lesson' }).waitFor();
    await page.goto(origin);
    await page.getByRole('link', { name: 'Results and plan' }).waitFor();
    await look('start page on a phone');
    await page.getByRole('link', { name: 'Results and plan' }).click();
    await page.getByText('Once your class has answered').waitFor();
    await page.getByRole('button', { name: 'Start meeting 1 in this class' }).waitFor();
    await look('class without answers');

    await teacher.nextUntil(() => teacher.view().slide.content.kind === 'question');
    const { number } = student.line.all('question').at(-1).question;
    await student.line.request('answer', { question: number, choice: 0 });
    await teacher.nextUntil(() => teacher.view().slide.section === 'result');
    await page.reload();
    await page
      .getByRole('region', { name: 'Outside the core course' })
      .getByText(/of 1 .*right at first/)
      .waitFor();
    await look('class after a lesson');

    await page.goto(`${origin}/lesson/${OTHER}`);
    await press(/^(Teach|Start)$/);
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Class of .* 1 student/ })
      .click();
    await page.getByRole('dialog').getByText(english[BEGUN].title).waitFor();
    await stage.clock.request(() => press('Switch lesson'));
    await stage.clock.until('the other lesson', () => teacher.view().slide.lesson.id === OTHER);
    expect(
      (await request(origin, 'GET /api/classes', operatorSessionOf(stage.server))).body.classes,
    ).toHaveLength(1);

    await page.goto('about:blank');
    await stage.clock.server.during(
      'the deletion',
      request(origin, `DELETE /api/classes/${room.id}`, room.secret),
    );
    await page.goto(origin);
    await page
      .getByRole('region', { name: 'Your class' })
      .getByText('It has expired or was deleted')
      .waitFor();
    await look('start page without its class');
  },
);
