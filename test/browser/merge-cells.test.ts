import type { Page } from 'playwright-core';
import { test } from 'vitest';
import { positionOf } from '#shared/boards/canvas/picture.ts';
import { stencilCells } from '#shared/boards/canvas/stencils.ts';
import { expectAccessible } from '../support/axe.ts';
import { teach } from '../support/browser-teacher.ts';
import { join, PHONE } from '../support/browser.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { CUT } from '../support/guided-run.ts';

const stage = new SteppedStage();

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const heading = (page: Page, name: string) => page.getByRole('heading', { name }).waitFor();

test('two rivals both say “mine”, and the rule that they then vote for makes one of them pay', async () => {
  const opened = await stage.open({ system: 'vector-clock', workload: 'canvas', nodes: 2 });
  const { joinUrl, screenUrl, consoleUrl } = opened.room;
  const [ada, ben] = [await opened.page(joinUrl, PHONE), await opened.page(joinUrl, PHONE)];
  await join(ada, 'Ada');
  await join(ben, 'Ben');
  const { line, command } = await teach(stage, opened);
  await command(CUT);
  const { size } = line.all('canvas').at(-1).canvas.picture;
  line.close();

  const cell = stencilCells('house', size).find((one) => stencilCells('heart', size).includes(one));
  const { row, column } = positionOf(cell, size);
  for (const phone of [ada, ben]) {
    await button(phone, `Row ${row + 1}, column ${column + 1}: free to paint`).click();
    await button(phone, /confirmed as yours/).waitFor();
  }
  const page = await opened.page(consoleUrl, {
    viewport: { width: 1366, height: 768 },
    reducedMotion: 'reduce',
  });
  const wall = await opened.page(screenUrl, {
    viewport: { width: 1280, height: 720 },
    reducedMotion: 'reduce',
  });
  const press = (name: string) => stage.clock.request(() => button(page, name).click());
  await press('Heal the network');
  await stage.clock.pass(5000);
  for (const name of ['Reveal', 'Merge together']) await press(name);

  await heading(ada, 'You and Ben both own this cell');
  await ben
    .getByRole('main')
    .getByText(/Ada painted [\d.]+ s before you/)
    .waitFor();
  const before = await button(ben, 'I keep it').boundingBox();
  await button(ada, 'Ben keeps it').click();
  await button(ada, 'I keep it').dblclick();
  await ada.getByText('Waiting for Ben.').waitFor();
  await ben.getByText('Ada has chosen.').waitFor();
  await expectNow(button(ben, 'I keep it').boundingBox()).toEqual(before);
  await expectAccessible(ada);
  await button(ben, 'I keep it').click();
  for (const phone of [ada, ben]) await heading(phone, 'You both said “mine”');
  await heading(wall, '1 cell conflicts again.');
  await wall.getByText('n1 and n2 both said “mine”.').waitFor();

  await press('Vote on a rule');
  await heading(ada, 'Your pair: You both said “mine”');
  await button(ben, 'The last painter').click();
  await wall.getByText('1 of 2 answered').waitFor();
  await press('Apply the rule');
  await stage.clock.pass(5000);
  await heading(ada, 'The rule cost you 1 cell');
  await heading(ben, 'The rule cost you nothing');
  await wall.getByText('A lost 1 cell').waitFor();
  await heading(wall, 'Merged: ');
  await wall.getByText('1 promise had to be broken.').first().waitFor();
  await expectAccessible(wall);
  await button(page, 'Compare three systems').waitFor();
});
