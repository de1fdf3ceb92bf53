import { test } from 'vitest';
import { CARD_TIMEOUT_MS } from '#shared/teaching/progress/next-action.ts';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';

const LAPTOP = { viewport: { width: 1366, height: 768 } };

const stage = new SteppedStage();

async function openLobby() {
  const room = await stage.open({ lesson: '05-both-said-yes' });
  const consolePage = await room.page(room.room.consoleUrl, LAPTOP);
  const dialog = consolePage.getByRole('dialog');
  const dialogButton = (name) => dialog.getByRole('button', { name, exact: true });
  const openMenu = () => consolePage.getByRole('button', { name: 'Menu' }).click();
  return { room, consolePage, dialog, dialogButton, openMenu };
}

test('more time given in the lobby keeps a turn open, and can be taken back', async () => {
  const { room, consolePage, dialog, dialogButton, openMenu } = await openLobby();
  await openMenu();
  await dialogButton('Give more time').click();
  await dialog.getByText('No student has joined yet.').waitFor();

  const phone = await room.student('Ada');
  const students = dialog.getByRole('combobox', { name: 'Student' });
  await students.waitFor();
  await students.selectOption({ label: 'Ada' });
  await dialogButton('Give').dblclick();
  await dialog.getByRole('group', { name: 'Ada' }).waitFor();
  await expectAccessible(consolePage);

  const teacher = await teach(stage, room);
  await teacher.nextUntil(teacher.isWaiting);
  const card = phone.getByRole('region', { name: 'Your turn' }).getByRole('button');
  await card.waitFor();
  await stage.clock.pass(2 * CARD_TIMEOUT_MS);
  await card.click();
  await phone
    .getByRole('region', { name: 'What your node knows' })
    .getByText(/^Request at your node: .*, (OK|got)/)
    .waitFor();

  await consolePage.reload();
  await openMenu();
  await dialogButton('Give more time').click();
  await dialogButton('Take back').click();
  await students.getByRole('option', { name: 'Ada' }).waitFor({ state: 'attached' });

  // A console that is on the projector does not offer the list of students.
  await consolePage.keyboard.press('Escape');
  await openMenu();
  await dialogButton('Present on this screen').click();
  await openMenu();
  await dialogButton('Presenter view').waitFor();
  await expectNow(dialogButton('Give more time').count()).toBe(0);
});
