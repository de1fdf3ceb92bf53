import { test } from 'vitest';
import { UNITS } from '../../shared/lessons/courses.ts';
import { english } from '../../shared/lessons/english/index.ts';
import { expectAccessible } from '../support/axe.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { expectFewControls, expectSameAsWall } from '../support/dashboard.ts';
import { expectTranslatable } from '../support/pseudo-language.ts';
import { LiveClass } from './live-class.ts';
import { readStory, replayAfterClass, saveBeforeTheEnd } from './my-class.ts';
import { playThreeRounds } from './three-rounds.ts';

const stage = new SteppedStage();
/** What students typed, and the titles of the next lesson and the three systems. */
const NAMES = [
  'Student',
  english[UNITS.core[0]].title,
  'etcd (Raft)',
  'etcd',
  'Textbook: last write wins',
  'Textbook: vector clocks',
];

test('a new teacher with one screen leads a class from the start page to the theorem, and a student learns the fate of each stroke', async () => {
  const live = await LiveClass.open(stage, {
    students: 30,
    phone: { viewport: { width: 390, height: 664 } },
  });
  const audited = {
    'warm-up': [live.phone],
    'too few nodes': [live.phone, live.wall],
    'partition 2': [live.console, live.wall],
    'vote on concert seats': [live.phone],
    choices: [live.phone, live.wall],
  };
  await live.press('Present on this screen');
  await playThreeRounds(live, async (screen) => {
    if (screen !== 'clear') {
      await expectSameAsWall(live.console, live.wall, screen);
      await expectFewControls(live.console, screen);
    }
    for (const page of audited[screen] ?? []) await expectAccessible(page);
    if (screen === 'choices') await saveBeforeTheEnd(live);
  });
  await replayAfterClass(live);
});

test('the whole class can be played in a longer language, on a small phone, with no text outside the catalogues', async () => {
  const phone = { viewport: { width: 320, height: 568 } };
  const live = await LiveClass.open(stage, { students: 12, phone, isPseudoLanguage: true });
  const oneScreen = await live.openOneScreen();
  await playThreeRounds(live, async (screen) => {
    await expectSameAsWall(oneScreen, live.wall, screen);
    await expectTranslatable(oneScreen, `${screen}: one screen`, NAMES);
    // A confirmation has been opened from “All controls”, and an ended class lists its chapters.
    if (screen !== 'clear' && screen !== 'end') await expectFewControls(live.console, screen);
    if (screen === 'partition 2') await expectAccessible(live.console);
    for (const page of ['phone', 'wall', 'console'])
      await expectTranslatable(live[page], `${screen}: ${page}`, NAMES);
  });
  await live.phone.getByRole('link', { name: live.text('Watch my class') }).click();
  await readStory(live.phone, (step) => expectTranslatable(live.phone, `story: ${step}`, NAMES));
});
