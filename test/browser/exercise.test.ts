import { test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { PHONE } from '../support/browser.ts';

const stage = new SteppedStage();

test('a small phone enters a design, keeps it through a reload, and sees its own outcome', async () => {
  const room = await stage.open({ lesson: '34-quorums-by-hand' });
  const phone = await room.student('Ada', { ...PHONE, viewport: { width: 320, height: 568 } });
  const teacher = await connectInstructor(room.origin, room.room.code, room.room.secret);
  const view = () => teacher.all('slide').at(-1);
  async function goTo(index: number) {
    await stage.until('a slide', () => view() !== undefined);
    for (let from = view().slide.index; from < index; from++) {
      await stage.until('the end of the slide', () => view().notes.next.does === 'slide');
      const cue = { kind: 'slide', move: 'next', act: view().notes.act, from };
      await teacher.request('cue', { ref: newRef(), cue } as never);
      await stage.until('the next slide', () => view().slide.index > from);
    }
  }
  const see = (text: string) => stage.until(text, () => phone.getByText(text).first().isVisible());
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
