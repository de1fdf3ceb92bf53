import { readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { describe, expect, onTestFinished, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { PHONE } from '../support/browser.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { signInAsOperator } from '../support/browser-operator.ts';
import { expectNow } from '../support/browser-now.ts';
import { hostExportedSite } from '../support/static-host.ts';

const DESKTOP = { viewport: { width: 1280, height: 800 } };

describe('the pages around a class', () => {
  const stage = new SteppedStage();

  test('after class, the private link lets another computer name, export and delete it; others cannot', async () => {
    const opened = await stage.open({ system: 'etcd', nodes: 3 });
    const { id, code, secret, consoleUrl } = opened.room;
    const line = await connectInstructor(opened.origin, code, secret);
    await line.request('command', { ref: newRef(), command: { kind: 'end' } });

    // A browser that has taught many other classes.
    const localStorage = Array.from({ length: 150 }, (_, i) => ({
      name: `quorum-call:instructor:X${i}`,
      value: `${i}`.padEnd(43, 'x'),
    }));
    const storageState = { cookies: [], origins: [{ origin: opened.origin, localStorage }] };
    const teacher = await opened.page(consoleUrl, { ...DESKTOP, storageState });
    await teacher.waitForURL((url) => url.hash === '');
    await teacher.getByRole('link', { name: 'Marks and downloads' }).click();
    await teacher.getByRole('link', { name: 'Settings' }).click();
    await teacher.getByLabel('Class name').fill('CS 425');
    await teacher.getByLabel('Keep after its last use').selectOption('90 days');
    await teacher.getByRole('button', { name: 'Save' }).click();
    await teacher.getByRole('heading', { name: 'CS 425' }).waitFor();
    await expectAccessible(teacher);
    await teacher.getByRole('link', { name: 'Downloads' }).click();
    const saved = teacher.waitForEvent('download');
    await teacher.getByRole('button', { name: 'Export everything (ZIP)' }).click();
    expect(Object.keys(unzipSync(readFileSync(await (await saved).path())))).toContain(
      `recordings/${id}.jsonl`,
    );

    const operator = await stage.newPage(DESKTOP);
    await signInAsOperator(operator, opened.origin, stage.server);
    await operator.getByRole('link', { name: 'Classes', exact: true }).click();
    await operator.getByRole('link', { name: 'CS 425', exact: true }).click();
    await operator.getByRole('link', { name: 'Settings' }).click();
    await operator.getByText('Is this your class?').waitFor();
    await expectNow(operator.getByRole('button', { name: /Delete|Export|Recover/ }).count()).toBe(0);
    await operator.goBack();
    await operator.goBack();
    await operator.getByRole('heading', { name: 'Classes', level: 1 }).waitFor();

    await teacher.getByRole('link', { name: 'Settings' }).click();
    await teacher.getByRole('button', { name: 'Delete class' }).click();
    await teacher.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click();
    await teacher.getByRole('status').filter({ hasText: 'CS 425 was deleted' }).waitFor();
    expect((await fetch(`${opened.origin}/api/recordings/${id}`)).status).toBe(404);
  });

  test('the phone of a class that is deleted while it runs says so, and asks nobody to save it', async () => {
    const opened = await stage.open({ system: 'etcd', nodes: 3 });
    const phone = await opened.student('Ada');
    const teacher = await opened.classPage('settings');
    await teacher.getByRole('button', { name: 'Delete class' }).click();
    await teacher.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click();
    await phone.getByText('This class has expired or was deleted.').waitFor();
    await expectNow(phone.getByText(/Save (your|my) class/).count()).toBe(0);
  });

  test.each(['a server', 'an exported site'])('%s offers the sample class on a small phone', async (kind) => {
    const host = kind === 'a server' ? null : await hostExportedSite();
    onTestFinished(() => host?.close());
    const page = await stage.newPage({ viewport: { width: 320, height: 568 }, colorScheme: 'dark' });
    await page.goto(host?.url.concat('#/recordings') ?? `http://127.0.0.1:${stage.server.port}/recordings`);
    await page.getByRole('link', { name: 'Sample class', exact: true }).click();
    await page.getByText('Played by 24 bots, not by people.').waitFor();
    const round = page.getByRole('link', { name: 'Round 2: Split brain' });
    await round.waitFor();
    if (host === null) await expectAccessible(page);
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);

    await page.getByRole('link', { name: 'Downloads' }).click();
    await page.reload();
    const saved = page.waitForEvent('download');
    await page.getByRole('group', { name: 'Round 2: Split brain' }).getByText('Download').click();
    expect(readFileSync(await (await saved).path())).toEqual(
      readFileSync('client/public/sample/sample-2-1.jsonl'),
    );

    await page.getByRole('link', { name: 'Overview' }).click();
    await round.click();
    await page.getByRole('button', { name: 'Inspect' }).click();
    await page.getByText('All recorded digests match.').waitFor();
    await page.getByRole('banner').getByRole('heading', { name: 'Sample class' }).waitFor();
    await page.emulateMedia({ forcedColors: 'active' });
    const outlineOf = (tab: string) =>
      page.getByText(tab, { exact: true }).evaluate((element) => getComputedStyle(element).outlineStyle);
    await expect.poll(() => Promise.all(['Events', 'Files'].map(outlineOf))).toEqual(['solid', 'none']);
    expect(host?.missing ?? []).toEqual([]);
  });

  // start-page.test.ts audits the start page.
  test('the pages for joining, checking and replaying have nothing that shuts anybody out', async () => {
    const page = await stage.newPage(PHONE);
    for (const path of ['/j', '/check', '/recordings', '/replay']) {
      await page.goto(`http://127.0.0.1:${stage.server.port}${path}`);
      await page.getByRole('heading', { level: 1 }).waitFor();
      await expectAccessible(page);
    }
  });
});
