import { test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { join, PHONE } from '../support/browser.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { cutNetwork, healNetwork } from '../support/dashboard.ts';

const stage = new SteppedStage();
const SMALL_PHONE = { ...PHONE, viewport: { width: 320, height: 568 } };

test('a vote that is over leaves a small phone its buttons, and gives the wall to a merge', async () => {
  const opened = await stage.open({ system: 'vector-clock', workload: 'cart', nodes: 4 });
  const [teacher, wall] = [await opened.console(), await opened.wall()];
  const phone = await opened.page(`/j/${opened.room.code}`, SMALL_PHONE);
  await join(phone, 'Zoe');
  const press = (name: string) => teacher.getByRole('button', { name, exact: true }).click();

  async function expectButtonsInView(): Promise<void> {
    const box = phone.getByRole('button', { name: 'Read', exact: true }).boundingBox();
    await expectNow(box.then(({ y, height }) => y + height)).toBeLessThanOrEqual(SMALL_PHONE.viewport.height);
  }

  await press('Put to the vote');
  await phone.getByText('Those on both sides').click();
  await wall.getByText('1 of 1 answered').waitFor();
  await cutNetwork(teacher);
  await phone.getByText('Your answer: Those on both sides').waitFor();
  await expectButtonsInView();
  await stage.clock.request(() => press('Write on both sides'));
  await stage.clock.pass(4000);
  await phone.locator('summary').getByText('You called it.').waitFor();
  await expectButtonsInView();
  await expectAccessible(phone);

  await press('Back to the cluster');
  await press('Put to the vote');
  await wall.getByText('0 of 1 answered').waitFor();
  await healNetwork(teacher);
  await stage.clock.pass(10_000);
  await phone.locator('summary').getByText('The result:').waitFor();
  await press('Merge together');
  await wall.getByText('0 of 1 proposed').waitFor();
  await phone.getByRole('button', { name: 'Propose this' }).waitFor();
});
