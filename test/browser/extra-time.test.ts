import { expect, onTestFinished, test } from 'vitest';
import { CARD_TIMEOUT_MS } from '../../shared/teaching/progress/next-action.ts';
import { expectAccessible } from '../support/axe.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';

const LAPTOP = { viewport: { width: 1366, height: 768 } };

const stage = new SteppedStage();

async function openLobby() {
  const room = await stage.open({ lesson: '05-both-said-yes' });
  onTestFinished(() => room.close());
  const consolePage = await room.page(room.room.consoleUrl, LAPTOP);
  const dialog = consolePage.getByRole('dialog');
  const dialogButton = (name) => dialog.getByRole('button', { name, exact: true });
  const openMenu = () => consolePage.getByRole('button', { name: 'Menu' }).click();
  return { room, consolePage, dialog, dialogButton, openMenu };
}

/** Advances the lesson from a second console. */
async function advanceToFirstTurn(room) {
  const teacher = await connectInstructor(room.origin, room.room.code, room.room.secret);
  const view = () => teacher.all('slide').at(-1);
  for (;;) {
    await stage.until('a turn or the end of the slide', () =>
      /^(slide|skip-cards)$/.test(view()?.notes.next.does),
    );
    const { slide, notes } = view();
    if (notes.next.does === 'skip-cards') return;
    const cue = { kind: 'slide', move: 'next', act: notes.act, from: slide.index };
    await teacher.request('cue', { ref: newRef(), cue } as never);
    await stage.until('the next slide', () => view().slide.index > slide.index);
  }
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

  await advanceToFirstTurn(room);
  const card = phone.getByRole('region', { name: 'Your turn' }).getByRole('button');
  await card.waitFor();
  await stage.clock.pass(2 * CARD_TIMEOUT_MS);
  await card.click();
  await phone
    .getByRole('region', { name: /^Your request/ })
    .getByText(/was saved|You got/)
    .waitFor();

  await consolePage.reload();
  await openMenu();
  await dialogButton('Give more time').click();
  await dialogButton('Take back').click();
  await students.getByRole('option', { name: 'Ada' }).waitFor({ state: 'attached' });
  expect(room.errors).toEqual([]);
});

test('a console that is on the projector does not offer the list of students', async () => {
  const { dialogButton, openMenu } = await openLobby();
  await openMenu();
  await dialogButton('Give more time').waitFor();
  await dialogButton('Present on this screen').click();
  await openMenu();
  await dialogButton('Presenter view').waitFor();
  await expectNow(dialogButton('Give more time').count()).toBe(0);
});
