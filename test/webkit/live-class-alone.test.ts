import { expect, test } from 'vitest';
import { hostExportedSite } from '../support/static-host.ts';
import { sweepCases } from '../support/sweep.ts';
import { KEEP_DOWNLOAD, WebKit } from './webkit.ts';

const ROUNDS = [
  { harm: /refused|unanswered/, lesson: 'gave up availability', next: /^Next round$/ },
  { harm: /You lost/, lesson: 'gave up consistency', next: /^Next round$/ },
  {
    harm: /Somebody else owns/,
    lesson: 'somebody has to choose',
    next: /^Merge with your rival$/,
    isMerged: true,
  },
];

const onPhone = <T>(page: WebKit, act: () => Promise<T>) => page.inFrame('iframe[title="My node"]', act);

/** While a result has unread text, Read on has the place of the large button. */
async function readAndPress(page: WebKit, name: RegExp): Promise<void> {
  const script = `
    document.querySelector('[data-reads-on]')?.click();
    return [...document.querySelectorAll('button')].some(({ innerText }) => new RegExp(arguments[0]).test(innerText.trim()));`;
  await page.waitFor(script, name.source);
  await page.press(name);
}

/** No rule is offered if the player's own merge settles the only disputed cell. */
const waitForSeveralConflicts = (page: WebKit) =>
  page.inFrame('iframe[title=Overview]', () =>
    page.waitFor('return /([3-9]|\\d\\d)\\s+promised twice/.test(document.body.innerText)'),
  );

async function mergeAndSave(page: WebKit): Promise<void> {
  await onPhone(page, () => page.press(/I keep it/));
  await readAndPress(page, /^Choose a rule$/);
  await onPhone(page, () => page.press(/The last painter/));
  await page.press(/^Apply the rule$/);
  await readAndPress(page, /^Compare three systems$/);
  await page.waitForText('The CAP theorem:');
  await page.inFrame('iframe[title=Overview]', () => page.waitForText('CAP: '));

  await readAndPress(page, /^Finish$/);
  await page.evaluate(KEEP_DOWNLOAD);
  await page.press(/^Save the story of your game$/);
  expect(await page.waitFor('return window.saved')).toContain('You lost');
}

test('a visitor plays the live class alone', async ({ onTestFinished }) => {
  const site = await hostExportedSite();
  onTestFinished(() => site.close());
  const page = await WebKit.start({ width: 1280, height: 720 });

  await page.open(`${site.url.replace('classroom.test', '127.0.0.1')}solo.html#play&lesson=live-class`);

  await page.press(/^Start painting$/);
  await onPhone(page, () => page.press(/^Pick for me$/));
  await page.press(/^Next: predict$/);
  const rounds = sweepCases(ROUNDS, (_, index) => index === 0);
  for (const { harm, lesson, next, isMerged } of rounds) {
    await page.waitForText('Choose your prediction');
    await onPhone(page, () => page.press(/Somebody waits or is not served/));
    await page.press(/^Cut the network$/);
    await onPhone(page, () => page.press(/^Pick for me$/));
    if (isMerged) await waitForSeveralConflicts(page);
    await page.press(/^Heal the network$/);
    await page.press(/^Reveal$/);
    await page.waitForText(lesson);
    await onPhone(page, () =>
      page.waitFor('return new RegExp(arguments[0]).test(document.body.innerText)', harm.source),
    );
    await readAndPress(page, next);
  }
  if (rounds.length === ROUNDS.length) await mergeAndSave(page);
  expect(await page.errors()).toEqual([]);
});
