import { test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { expectFewControls, expectSameAsWall } from '../support/dashboard.ts';
import { expectTranslatable } from '../support/pseudo-language.ts';
import { LiveClass } from './live-class.ts';
import { MARKUP_NAME, replayAfterClass, saveBeforeTheEnd } from './my-class.ts';
import { playThreeRounds } from './three-rounds.ts';

const stage = new SteppedStage();
/** What students typed, and the titles of the three systems. */
const NAMES = [
  'Student',
  MARKUP_NAME,
  'etcd (Raft)',
  'etcd',
  'Textbook: last write wins',
  'Textbook: vector clocks',
];

test('a new teacher leads a class from the start page to the theorem in a longer language, and a student on a small phone learns the fate of each stroke', async () => {
  stage.keepTapGuard();
  const phone = { viewport: { width: 320, height: 568 } };
  const live = await LiveClass.open(stage, { students: 12, phone, isPseudoLanguage: true });
  const oneScreen = await live.openOneScreen();
  const audited = {
    'warm-up': [live.phone],
    'too few nodes': [live.phone, live.wall],
    'partition 2': [live.console, oneScreen],
    'vote on concert seats': [live.phone],
    choices: [live.phone, live.wall],
  };
  await playThreeRounds(live, async (screen) => {
    await expectSameAsWall(oneScreen, live.wall, screen);
    await expectTranslatable(oneScreen, `${screen}: one screen`, NAMES);
    for (const page of ['phone', 'wall', 'console'])
      await expectTranslatable(live[page], `${screen}: ${page}`, NAMES);
    // A confirmation has been opened from “All controls”, and an ended class lists its chapters.
    if (screen !== 'clear' && screen !== 'end')
      for (const page of [live.console, oneScreen]) await expectFewControls(page, screen);
    for (const page of audited[screen] ?? []) await expectAccessible(page);
    if (screen === 'choices') await saveBeforeTheEnd(live);
  });
  for (const page of [live.console, oneScreen]) await page.close();
  await replayAfterClass(live, (step) => expectTranslatable(live.phone, `story: ${step}`, NAMES));
});
