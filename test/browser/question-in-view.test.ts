import { expect, test } from 'vitest';
import { fileFragment } from '#client/src/features/lesson-picker/links.ts';
import { UNIT_IDS, UNITS } from '#shared/lessons/courses.ts';
import { english } from '#shared/lessons/english/index.ts';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { PHONE } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { sweepCases } from '../support/sweep.ts';
import { EXAMPLE } from '../teaching/example.ts';
import { HomeworkPage } from '../upgrade/homework-page.ts';
import { visitSteps } from './lesson-steps.ts';

const stage = new SteppedStage();
const LISTED = UNIT_IDS.flatMap((unit) => UNITS[unit]);
/** They have a prediction with long choices, and an exercise with choices. */
const SAMPLE = ['05-both-said-yes', '35-merging-by-hand'];

async function open(fragment: string): Promise<HomeworkPage> {
  const page = await stage.newPage({ ...PHONE, viewport: { width: 390, height: 664 } });
  await page.goto(`http://127.0.0.1:${stage.server.port}/solo.html?homework${fragment}`);
  return new HomeworkPage(page);
}

const choicesOf = ({ slide }: HomeworkPage) =>
  slide.getByRole('group', { name: 'Your answer' }).getByRole('listitem');

/** The picture takes its place one frame after the step appears. */
function opensWithChoicesInView(player: HomeworkPage): Promise<boolean> {
  return choicesOf(player)
    .last()
    .evaluate(async (choice) => {
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      const step = choice.closest('[data-scrolls]');
      return choice.getBoundingClientRect().bottom + step.scrollTop <= step.getBoundingClientRect().bottom;
    });
}

test('on a phone, three quarters of the listed lessons’ multiple-choice questions open with all choices in view', async () => {
  const questions = new Map<string, boolean>();
  for (const id of sweepCases(LISTED, (listed) => SAMPLE.includes(listed))) {
    const player = await open(`#open=${id}`);
    await visitSteps(player, async (index) => {
      const name = `${id}, step ${index}`;
      if (!questions.has(name) && (await choicesOf(player).count()) > 0)
        questions.set(name, await opensWithChoicesInView(player));
    });
    await player.page.close();
  }

  expect(questions.size).toBeGreaterThanOrEqual(3);
  const hidden = [...questions].flatMap(([name, isInView]) => (isInView ? [] : name));
  expect(hidden.length, hidden.join('; ')).toBeLessThanOrEqual(questions.size / 4);
}, 1_200_000);

test('on a small phone, tapping a choice brings the hidden ones into view', async () => {
  const player = await open('#open=01-who-may-write');
  await player.page.setViewportSize({ width: 375, height: 553 });
  const [first, last] = [0, -1].map((index) =>
    choicesOf(player).filter({ hasText: english['01-who-may-write'].apply.choices.at(index) }),
  );
  await player.playUntil(() => first.isVisible());
  await expectNow(opensWithChoicesInView(player)).toBe(false);
  await first.click();
  await player.slide.getByRole('button', { name: 'Confirm answer' }).waitFor();
  const controls = await player.slide.getByRole('group', { name: 'Lesson controls' }).boundingBox();
  await expect
    .poll(() => last.evaluate((choice) => choice.getBoundingClientRect().bottom))
    .toBeLessThan(controls.y + 5);
});

async function explanationIsAboveChoices(player: HomeworkPage, explanation: string): Promise<boolean> {
  await player.playUntil(() => choicesOf(player).first().isVisible());
  const text = await player.slide.getByText(explanation).boundingBox();
  return text.y < (await choicesOf(player).first().boundingBox()).y;
}

test('a built-in question’s background follows its choices, and need not be read before answering', async () => {
  const player = await open('#open=05-both-said-yes');
  const { explanation } = english['05-both-said-yes'].slides.question;
  await expectNow(explanationIsAboveChoices(player, explanation)).toBe(false);
  await player.slide.getByRole('button', { name: 'Choose an answer' }).waitFor();
  await expectAccessible(player.page);
});

test('a teacher’s explanation stays above the choices, because the question may rely on it', async () => {
  const explanation = 'The second link is still up.';
  const words = { ...EXAMPLE.words, slides: { question: { explanation } } };
  const player = await open(fileFragment({ ...EXAMPLE, words }));
  await expectNow(explanationIsAboveChoices(player, explanation)).toBe(true);
});
