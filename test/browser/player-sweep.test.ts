import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { expectNow } from '../support/browser-now.ts';
import { Stage } from '../support/browser.ts';
import { addLayoutChecks, expectSoundLayout } from '../support/layout-check.ts';
import { IS_FULL_SWEEP } from '../support/sweep.ts';
import { TranslatedText } from '../support/translated-text.ts';

const stage = new Stage();
const PROJECTOR = { width: 1280, height: 720 };
/** The bar and the row of chapters shorten long names on purpose. */
const SHORTENED = '[data-layout] > header > :not(.buttons), footer nav';
/** CI checks every fifth moment in German, among them the crowded third task of Three regions. */
const GERMAN_SAMPLE_STEP = 5;
/** The result of Split brain. */
const RESULT = 'step=2-1-2%2Fresult';

/** Each control's English name, and its message. */
const CONTROLS = {
  'Next moment': 'pages/replay:next',
  Inspect: 'pages/replay:inspect',
  'Change the past': 'pages/replay:changePast',
  'Slow motion': 'pages/replay:slowMotion',
  'Back to the class': 'pages/replay:close',
  Compare: 'pages/replay:backToComparison',
  Next: 'features/slow-motion:next',
  'Heal now': 'features/change-past:healNow',
  'Watch it': 'features/change-past:watch',
} as const;
const german = new TranslatedText('de', []);

async function openSample(query: string, viewport = PROJECTOR): Promise<Page> {
  const page = await stage.newPage({ viewport });
  await addLayoutChecks(page.context());
  await page.goto(`http://127.0.0.1:${stage.server.port}/replay/sample?${query}`);
  return page;
}

describe.each(['en', 'de'])('in %s, the sample is legible at every size, and keeps the focus', (language) => {
  const button = (page: Page, name: keyof typeof CONTROLS) =>
    page.getByRole('button', {
      name: language === 'en' ? name : german.message(CONTROLS[name]),
      exact: true,
    });

  async function check(page: Page, state: string): Promise<void> {
    const scrolls =
      (await page.locator('main[data-at], main[data-step=slow-motion], .hasResult').count()) === 0;
    await expectSoundLayout(page, `sample ${state} ${language}`, { shortened: SHORTENED, scrolls });
  }

  test('at every moment', async () => {
    const page = await openSample(`lang=${language}`);
    await button(page, 'Next moment').focus();
    const steps: string[] = [];
    while (steps.at(-1) !== 'ending') {
      if (await button(page, 'Inspect').isEnabled())
        await page.locator('footer .outage').first().waitFor({ state: 'attached' });
      await page.getByRole('main').getByRole('heading').first().waitFor();
      steps.push(await page.getByRole('main').getAttribute('data-step'));
      if (IS_FULL_SWEEP || language === 'en' || steps.length % GERMAN_SAMPLE_STEP === 3)
        await check(page, `${String(steps.length).padStart(2, '0')} ${steps.at(-1)}`);
      await page.keyboard.press('PageDown');
    }
    expect(steps.length).toBeGreaterThan(30);
  });

  test('in its slow motion and its changed past', async () => {
    const page = await openSample(`lang=${language}&${RESULT}`);
    async function press(control: keyof typeof CONTROLS, shown: keyof typeof CONTROLS): Promise<void> {
      await button(page, control).press('Enter');
      await button(page, shown).first().waitFor();
    }

    await press('Change the past', 'Heal now');
    await check(page, 'cut');
    await press('Slow motion', 'Next');
    await check(page, 'slow motion 1');
    for (let step = 2; IS_FULL_SWEEP && (await button(page, 'Next').count()) > 0; step++) {
      await page.keyboard.press('PageDown');
      await page.waitForURL((url) => url.searchParams.get('slow-motion') === String(step));
      await check(page, `slow motion ${step}`);
    }
    await press('Back to the class', 'Heal now');
    await check(page, 'after slow motion');
    await press('Heal now', 'Watch it');
    await check(page, 'comparison');
    await press('Watch it', 'Compare');
    // The changed run plays, and a clicker pauses it.
    await page.keyboard.press('PageDown');
    await check(page, 'changed run');
  });
});

test.each([
  ['a laptop at 200%', { width: 683, height: 330 }],
  ['a phone held sideways', { width: 844, height: 340 }],
])('on %s, text keeps its size and Play stays in view', async (_, viewport) => {
  const page = await openSample(RESULT, viewport);
  const smallestText = () => page.evaluate('Math.min(...inspectSlide().texts.map(({ size }) => size))');
  for (const step of ['result', 'cut']) {
    await page.locator(`main[data-step=${step}]`).waitFor();
    if (step === 'cut') await page.getByRole('button', { name: 'Heal now' }).waitFor();
    await expect.poll(smallestText).toBeGreaterThanOrEqual(11);
    const play = await page.getByRole('button', { name: 'Play', exact: true }).boundingBox();
    expect(play.y + play.height).toBeLessThanOrEqual(viewport.height);
    await expectNow(page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
    await page.keyboard.press('PageUp');
  }
});
