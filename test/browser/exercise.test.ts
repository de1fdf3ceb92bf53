import { test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';
import { PHONE } from '../support/browser.ts';

const stage = new SteppedStage();

test('a small phone enters a design, keeps it through a reload, and sees its own outcome', async () => {
  const room = await stage.open({ lesson: '34-quorums-by-hand' });
  const phone = await room.student('Ada', { ...PHONE, viewport: { width: 320, height: 568 } });
  const teacher = await teach(stage, room);
  const goTo = (index: number) => teacher.nextUntil(() => teacher.view().slide.index === index);
  const see = (text: string) => phone.getByText(text).first().waitFor();
  async function tap(...names: RegExp[]) {
    for (const name of names) await phone.getByRole('button', { name }).click();
    await see('Your answer is in');
    await expectAccessible(phone);
  }

  await goTo(2);
  await see('Write blue to these copies');
  await tap(/^n2 orange/, /^n4 orange/, /^4$/);
  await phone.reload();
  await see('W = 2, R = 4');
  await goTo(4);
  await see('A bot chose W = 2 and R = 2');
  await tap(/^n3 orange/, /^n5 orange/);
  await goTo(5);
  await see('Stale: the read missed every blue copy.');
  await see('Fresh: the read found blue on n2.');
  await expectAccessible(phone);
});
