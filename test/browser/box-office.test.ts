import { expect, test } from 'vitest';
import { boxOffice as words } from '#shared/lessons/english/31-box-office.ts';
import { expectAccessible } from '../support/axe.ts';
import { teach } from '../support/browser-teacher.ts';
import { PHONE } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { expectNow } from '../support/browser-now.ts';

const stage = new SteppedStage();

test('a student sells during a hidden partition, and sees what came of it', async () => {
  const room = await stage.open({ lesson: '31-box-office' });
  const phone = await room.student('Zoe', { ...PHONE, viewport: { width: 320, height: 568 } });
  const wall = await room.wall();
  const { view, cue, next } = await teach(stage, room);
  const button = (name: string) => phone.getByRole('button', { name });

  async function decide(title: RegExp, option: string) {
    await phone.getByRole('heading', { name: title }).waitFor();
    await stage.clock.request(() => button(option).click());
  }

  await cue({ kind: 'decision-limit', seconds: null });
  await next();
  await decide(/wants seat 1A/, 'Sell it');

  await next();
  await phone.getByRole('heading', { name: 'Ada wants seat 2A.' }).waitFor();
  await phone.reload();
  await phone.getByRole('main').getByText('n3, n4, and n5 don’t answer.').waitFor();
  const last = await button('Wait and ask again').boundingBox();
  expect(last.y + last.height).toBeLessThanOrEqual(568);
  await expectAccessible(phone);
  await wall.getByText('Decide on your phone.').waitFor();
  await expectNow(wall.locator('main').innerText()).not.toMatch(/partition/i);

  // A tap without a connection counts once the phone is back.
  await phone.context().setOffline(true);
  await button('Sell it').click();
  await phone.context().setOffline(false);
  await phone
    .getByRole('alert')
    .filter({ hasText: /You sold 2A. Ada got a ticket. Finn wants seat 1C.*don’t answer.*Choose: Sell it/ })
    .waitFor({ state: 'attached' });
  await decide(/wants seat 1C/, 'Say it’s taken');
  for (const seat of ['3A', '3C']) await decide(new RegExp(`wants seat ${seat}`), 'Refuse');

  await next();
  await wall.getByText('2A was sold twice. n1 sold 2A after hearing from 2 of 5 nodes.').waitFor();
  await expectNow(wall.locator('main').innerText()).not.toContain('Zoe');
  await phone.getByText('Result: 2A was sold twice.').waitFor();
  await expectAccessible(wall);
  await expectAccessible(phone);

  await phone.getByText(/Points: 29. 2A was sold twice./).waitFor({ state: 'attached' });
  await next();
  await wall.getByRole('img', { name: /2A: sold to Ada by n1 and to Cleo by n3/ }).waitFor();
  await expectAccessible(wall);
  await next();
  await wall.getByRole('heading', { name: 'What n1 saw' }).waitFor();
  await next();
  await decide(/Seat 2A was sold twice/, 'Cleo keeps it');
  await decide(/The copies still disagree/, 'Ada keeps it');
  await wall.getByText('All copies agree on who keeps 2A').waitFor();
  await next();
  await button(words.slides.rule.options.unanimous).click();
  await expect.poll(() => view().slide.content.question.answered).toBe(1);
  await next();
  await phone.getByRole('main').getByText('Your team’s rule: sell if all nodes agree.').waitFor();
  await wall.getByText(words.slides.rule.options.unanimous).waitFor();
  // The rule plays the rest.
  await phone.close();
  await stage.clock.until('the end of the round', () => view().notes.next.does === 'slide');
  async function watch(slides: number) {
    for (let i = 0; i < slides; i++) {
      await next();
      await stage.clock.until('the end of the slide', () => view().notes.next.does === 'slide');
    }
  }
  await watch(5);
  await wall.getByRole('row', { name: /Ants.*29/ }).waitFor();
  await expectAccessible(wall);
  await watch(4);
  await wall
    .getByRole('listitem')
    .filter({ hasText: /Right answer:\s*Neither/ })
    .waitFor();
  await expectAccessible(wall);
});
