import { expect, onTestFinished, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { latestOperation, nodeOf, operate } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { expectNow } from '../support/browser-now.ts';
import { endClass, openTab } from '../support/dashboard.ts';

const stage = new SteppedStage();

test('Change system leads the same people to another system, and nobody scans again', async () => {
  const room = await stage.open({ system: 'etcd', nodes: 5, overflow: 'share' });
  onTestFinished(() => room.close());
  const consolePage = await room.console();
  const phones = [];
  for (const name of ['Ada', 'Grace', 'Barbara']) phones.push(await room.student(name));
  await consolePage.getByText('3 of 5 here').waitFor();
  const [ada] = phones;
  if (ada === undefined) throw new Error('nobody joined');
  await operate(ada, 'Write', 'red');
  await latestOperation(ada, /write colour = red.*OK/s);
  await openTab(consolePage, 'Requests');
  await consolePage.getByText('colour = red').first().waitFor();
  const nodes = await Promise.all(phones.map(nodeOf));
  const addresses = phones.map((phone) => phone.url());

  await consolePage.getByRole('button', { name: 'Change system', exact: true }).click();
  const dialog = consolePage.getByRole('dialog', { name: 'Change system' });
  await dialog.getByText('3 students keep their nodes.').waitFor();
  await dialog.getByText('Any replica accepts writes').click();
  await dialog.getByRole('radio', { name: /^Dynamo \(/ }).check();
  await dialog.getByRole('radio', { name: 'Shopping cart' }).press('Space');
  await expectAccessible(consolePage);
  await dialog.getByRole('button', { name: 'Start this system' }).click();
  await dialog.waitFor({ state: 'hidden' });

  for (const phone of phones) await phone.getByRole('button', { name: /^Add/ }).first().waitFor();
  await expect.poll(() => Promise.all(phones.map(nodeOf))).toEqual(nodes);
  expect(phones.map((phone) => phone.url())).toEqual(addresses);
  await consolePage.getByText(/Dynamo \(2007\) · Shopping cart/).waitFor();
  await consolePage.getByText('3 of 5 here').waitFor();
  await expectNow(consolePage.getByText('colour = red').count()).toBe(0);

  await operate(ada, 'Add', 'apples');
  await latestOperation(ada, /add apples.*OK/s);
  await consolePage
    .getByText(/add cart.*apples|apples/)
    .first()
    .waitFor();
  await consolePage.reload();
  await consolePage.getByText(/Dynamo \(2007\) · Shopping cart/).waitFor();
  await endClass(consolePage);
  await consolePage.getByRole('heading', { name: 'The class has ended' }).waitFor();
  await expectNow(consolePage.locator('button:disabled').count()).toBe(0);
  const results = consolePage.getByRole('list', { name: 'Chapters' });
  await results.getByRole('link', { name: 'Key–value on etcd' }).waitFor();
  await results.getByRole('link', { name: 'Shopping cart on Dynamo' }).waitFor();
  expect(room.errors).toEqual([]);
});
