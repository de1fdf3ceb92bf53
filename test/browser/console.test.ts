import { expect, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { cutNetwork, fromMenu, healNetwork, openTab, showAllControls } from '../support/dashboard.ts';

const stage = new SteppedStage();

test('on plain http the private link is copied, and Cut, Heal and Undo do what they say', async () => {
  const lesson = await stage.open({ system: 'etcd', nodes: 5 }, 'classroom.test');
  const page = await lesson.page(lesson.room.consoleUrl, { viewport: { width: 1366, height: 768 } });
  await fromMenu(page, 'Save your private link');
  await page.getByRole('button', { name: /^Copy: / }).click();
  await page.getByText('Copied').first().waitFor();
  await page.getByRole('button', { name: 'I have saved it' }).click();
  await page.evaluate(() => {
    const field = document.createElement('input');
    field.id = 'pasted';
    document.body.append(field);
    field.focus();
  });
  await page.keyboard.press('Control+V');
  await expect.poll(() => page.locator('#pasted').inputValue()).toContain(lesson.room.secret);
  await page.locator('#pasted').evaluate((field) => field.remove());
  await showAllControls(page);
  // The cut, the heal and the second cut then share one instant, which the replay must be able to draw.
  await page.getByRole('button', { name: /^Pause/ }).click();
  await page.getByRole('button', { name: /^Resume/ }).waitFor();
  await cutNetwork(page);
  await expectAccessible(page);
  await openTab(page, 'Cut');
  await page.getByText('Cut A ↔ B', { exact: true }).waitFor();
  await expectAccessible(page);
  await healNetwork(page);
  await page.getByText(/No faults/).waitFor();
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await page.getByText('Cut A ↔ B', { exact: true }).waitFor();
  const replay = await lesson.page(`/replay/${lesson.room.id}?tools`, {
    viewport: { width: 1440, height: 900 },
  });
  for (const part of ['What if', 'Compare systems', 'Report']) {
    await replay.getByRole('radio', { name: part }).check();
    await expectAccessible(replay);
  }
  // Words for screen readers alone must not make the page longer than the window.
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight)).toBe(768);
  expect(lesson.errors).toEqual([]);
});
