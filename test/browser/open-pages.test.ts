import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { expectNow } from '../support/browser-now.ts';
import { nodeOf, Stage } from '../support/browser.ts';
import { fromMenu } from '../support/dashboard.ts';

const stage = new Stage();
const LAPTOP = { viewport: { width: 1366, height: 768 } };
const QUESTION = { text: 'What is a majority of five?', choices: [{ text: 'Two' }, { text: 'Three' }] };

/** Turns an open page into one of an earlier build, until it reloads. `wire` is the contract that it then claims. */
function makeOutdated(page: Page, wire: number | null): Promise<void> {
  return page.evaluate((claimed) => {
    document.querySelector('script[type=module]').setAttribute('src', '/assets/earlier-build.js');
    if (claimed === null) return;
    const { send } = WebSocket.prototype;
    WebSocket.prototype.send = function (data: string) {
      send.call(this, data.replace(/"wire":\d+/, `"wire":${claimed}`));
    };
  }, wire);
}

test.each([
  ['the same contract', null],
  ['another contract', 4],
])('open pages follow an upgrade to %s in the middle of a vote', async (_, wire) => {
  const opened = await stage.open({ system: 'etcd', nodes: 3 });
  const ana = await opened.student('Ana');
  const node = await nodeOf(ana);
  // A projector's window shares its storage with the console.
  const teacher = await opened.page(opened.room.consoleUrl, LAPTOP);
  const wall = await teacher.context().newPage();
  await wall.goto(opened.origin + opened.room.screenUrl);
  const colleague = await opened.page(opened.room.consoleUrl, LAPTOP);
  await fromMenu(colleague, 'Ask your own question');
  const typed = colleague.getByRole('dialog').getByRole('textbox', { name: 'Question' });
  await typed.fill('Half a question');

  const script = await connectInstructor(opened.origin, opened.room.code, opened.room.secret);
  await script.request('cue', { ref: newRef(), cue: { kind: 'ask', question: QUESTION } });
  script.close();
  await wall.getByText('0 of 1').waitFor();
  const choice = ana.getByRole('button', { name: /Three/ });
  await choice.waitFor();
  for (const page of [ana, wall, teacher, colleague]) await makeOutdated(page, wire);

  await stage.server.kill();
  await choice.click();
  const reloads = [ana, wall, teacher].map((page) => page.waitForEvent('load'));
  await stage.server.start();
  await Promise.all(reloads);

  await wall.getByText('1 of 1').waitFor();
  await teacher.getByText('1 of 1 answered').first().waitFor();
  await ana.getByRole('button', { name: /Three/, pressed: true }).waitFor();
  await expect.poll(() => nodeOf(ana)).toBe(node);

  await colleague.getByText('A newer version of this page is available.').waitFor();
  await expectNow(typed.inputValue()).toBe('Half a question');
});
