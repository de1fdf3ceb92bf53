import { expect, test } from 'vitest';
import { hostExportedSite } from '../support/static-host.ts';
import { KEEP_DOWNLOAD, WebKit } from './webkit.ts';

const ROUNDS = [
  { harm: /turned away|error/, lesson: 'gave up availability', next: /^Next round$/ },
  { harm: /You lost/, lesson: 'gave up consistency', next: /^Next round$/ },
  { harm: /Somebody else owns/, lesson: 'somebody has to choose', next: /^Merge with your rival$/ },
];

test('a visitor plays the live class alone, and saves their story', async ({ onTestFinished }) => {
  const site = await hostExportedSite();
  onTestFinished(() => site.close());
  const page = await WebKit.start({ width: 1280, height: 720 });
  const onPhone = <T>(act: () => Promise<T>) => page.inFrame('iframe[title=Phone]', act);
  await page.open(`${site.url.replace('classroom.test', '127.0.0.1')}solo.html#play&lesson=live-class`);

  await page.press(/^Start painting$/);
  await onPhone(() => page.press(/^Pick for me$/));
  await page.press(/^Next: predict$/);
  for (const { harm, lesson, next } of ROUNDS) {
    await page.waitForText('Predict on your phone');
    await onPhone(() => page.press(/Somebody waits or gets an error/));
    await page.press(/^Cut the network$/);
    await onPhone(() => page.press(/^Pick for me$/));
    await page.press(/^Heal the network$/);
    await page.press(/^Reveal$/);
    await page.waitForText(lesson);
    await onPhone(() =>
      page.waitFor('return new RegExp(arguments[0]).test(document.body.innerText)', harm.source),
    );
    await page.press(next);
  }
  await onPhone(() => page.press(/I keep it/));
  await page.press(/^Choose a rule$/);
  await onPhone(() => page.press(/The last painter/));
  await page.press(/^Apply the rule$/);
  await page.press(/^Compare three systems$/);
  await page.waitForText('Teach this to a class');
  await page.inFrame('iframe[title=Wall]', () => page.waitForText('CAP: '));

  const story = await onPhone(async () => {
    await page.evaluate(KEEP_DOWNLOAD);
    await page.press(/^Save my class$/);
    return page.waitFor('return window.saved');
  });
  expect(story).toContain('You lost');
  expect(await page.errors()).toEqual([]);
});
