import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';
import { CUT } from '../support/guided-run.ts';
import { readPageText } from '../support/page-text.ts';
import { TranslatedText } from '../support/translated-text.ts';

const stage = new SteppedStage();

/** In Chinese, every Latin word stands out. */
const LANGUAGE = 'zh-Hans';
/** A screen reader gets it inside a translated sentence, which stays in the page until the next announcement. */
const LITERAL_ERROR = 'etcdserver: request timed out';
const text = new TranslatedText(LANGUAGE, ['Ada', 'Quorum Call', 'etcd', 'ms', LITERAL_ERROR]);
/** Literal errors, and a value's version in its system's notation. */
const LITERALS = 'samp, .mono';
/** Longer than an election, and than a request waits for its answer. */
const TIMEOUT_MS = 11_000;

async function englishOn(page: Page): Promise<string[]> {
  const { texts } = await readPageText(page, LITERALS);
  return texts.filter((one) => text.isEnglish(one));
}

test('a phone in free play translates keys, values, its node’s notes and what an error means', async () => {
  const room = await stage.open({ system: 'etcd', nodes: 3, groups: { A: ['n1'], B: ['n2', 'n3'] } });
  const teacher = await teach(stage, room);
  const phone = await room.page(room.room.joinUrl, {
    viewport: { width: 320, height: 568 },
    locale: LANGUAGE,
  });
  const button = (name: string) => phone.getByRole('button', { name });
  await phone.getByLabel(text.message('text/join:name')).fill('Ada');
  await button(text.message('text/join:join')).click();
  const writeRed = button(text.message('text/workload-names:red'));
  await writeRed.waitFor();
  await stage.clock.pass(TIMEOUT_MS);
  await stage.clock.request(() => writeRed.click());
  await phone.getByRole('listitem').getByText(text.message('text/workload-names:red')).waitFor();
  expect.soft(await englishOn(phone)).toEqual([]);

  await teacher.command(CUT);
  await stage.clock.request(() => button(text.message('text/workload-names:blue')).click());
  await stage.clock.pass(TIMEOUT_MS);
  await button(text.message('pages/student/round:inside')).click();
  await button(text.message('text/node-notes:label.committed')).waitFor();
  expect.soft(await englishOn(phone)).toEqual([]);

  await phone.locator('samp button').last().click();
  const explanation = phone.getByRole('dialog').getByRole('paragraph');
  await explanation.getByText(/\p{Script=Han}/u).waitFor();
  await expect.poll(() => explanation.getAttribute('lang')).toBeNull();
});
