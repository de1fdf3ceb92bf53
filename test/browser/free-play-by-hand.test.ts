import { test } from 'vitest';
import { operate } from '../support/browser.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { cutNetwork } from '../support/dashboard.ts';
import { request } from '../support/guided-run.ts';

const stage = new SteppedStage();

test('in free play the wall and the console say whose decision the time is paused for', async () => {
  const room = await stage.open({
    system: 'box-office',
    workload: 'seats',
    nodes: 5,
    knobs: { byHand: true },
  });
  const consolePage = await room.console();
  const phone = await room.student('Zoe');
  const wall = await room.wall();
  await consolePage.getByLabel('Time per decision').selectOption('No limit');
  await cutNetwork(consolePage);

  await stage.clock.request(() => operate(phone, 'Reserve'));
  await phone.getByText('n3, n4, and n5 don’t answer.', { exact: true }).waitFor();
  await consolePage.getByText('Deciding: Zoe (n1)').waitFor();
  const pause = wall.getByText('Time is paused while n1 decides.');
  await pause.waitFor();
  await phone.getByRole('button', { name: 'Sell it' }).click();
  await pause.waitFor({ state: 'detached' });
  await consolePage.getByText('Nobody is deciding at the moment.').waitFor();
});

test('a tap anywhere brings back a student who missed two decisions', async () => {
  const room = await stage.open({
    system: 'box-office',
    workload: 'seats',
    nodes: 3,
    knobs: { byHand: true },
  });
  const phone = await room.student('Zoe');
  const line = await connectInstructor(room.origin, room.room.code, room.room.secret);
  for (const seat of ['1A', '1B']) {
    await line.request('command', { ref: newRef(), command: request('n1', 'reserve', seat, 'Ada') });
    await phone.getByRole('heading', { name: `Ada wants seat ${seat}.` }).waitFor();
    await stage.clock.pass(16_000);
  }
  const back = phone.getByRole('button', { name: 'I’m back' });
  await back.waitFor();
  await phone.mouse.click(2, 200);
  await back.waitFor({ state: 'detached' });
});
