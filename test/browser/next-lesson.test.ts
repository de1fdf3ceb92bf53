import { expect, test } from 'vitest';
import { UNITS } from '../../shared/lessons/courses.ts';
import { english } from '../../shared/lessons/english/index.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { LiveClass } from './live-class.ts';

const stage = new SteppedStage();

test('the live class leads to the first lesson with the same students, also after a failed request', async () => {
  const live = await LiveClass.open(stage, { students: 3, phone: {} });
  const { console: page, wall, phone } = live;
  for (const name of ['Start painting', 'Next: predict', 'Show the votes', 'Cut the network'])
    await live.press(name);
  await live.heading(phone, 'Paint the house');
  await live.othersPaint([]);
  for (const name of ['Heal the network', 'Reveal', 'Compare three systems']) await live.press(name);
  for (const use of ['concert seats', 'shared drawing']) {
    await live.press(`Vote: ${use}`);
    await live.press('Show the votes');
  }
  const { title } = english[UNITS.core[0]];
  await page.locator('.button.primary').getByText(`Next lesson: ${title}`).waitFor();
  await live.button(page, 'End class').waitFor();

  await page.route('**/lesson', (route) => route.abort(), { times: 1 });
  await live.press(`Next lesson: ${title}`);
  await page.getByRole('alert').getByText('No answer from the server').waitFor();
  await live.press(`Next lesson: ${title}`);
  await live.button(page, 'Start the lesson').waitFor();
  for (const screen of [wall, phone]) await live.shows(screen, title);

  await live.press('Menu');
  await live.press('Another lesson');
  await live.button(page, `Next lesson: ${english[UNITS.core[1]].title}`).waitFor();
  await live.press('The live class: Teach');
  await live.button(page, 'Change system').waitFor();
  await live.shows(phone, 'Losing the quorum');
  expect(live.opened.errors.filter((error) => !error.includes('ERR_FAILED'))).toEqual([]);
});
