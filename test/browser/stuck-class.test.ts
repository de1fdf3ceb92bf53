import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { latestOperation, operate, Stage } from '../support/browser.ts';
import { expectNow } from '../support/browser-now.ts';

describe('a class that cannot go on', () => {
  const stage = new Stage();

  test('says why on every screen, leads to its replay, and is back on all of them once it is mended', async () => {
    const lesson = await stage.open({ system: 'etcd', nodes: 3 });
    const [wall, consolePage, phone] = [
      await lesson.wall(),
      await lesson.console(),
      await lesson.student('Ada'),
    ];
    await operate(phone, 'Write', 'red');
    await latestOperation(phone, /red.*OK/s);
    await stage.server.kill();
    const file = path.join(stage.server.dataDir, `${lesson.room.id}.jsonl`);
    const whole = readFileSync(file, 'utf8');
    writeFileSync(file, whole.replace('"value":"red"', '"value":"rod"'));
    await stage.server.start();

    const newcomer = await lesson.page(lesson.room.joinUrl);
    for (const page of [wall, consolePage, phone, newcomer]) {
      await page
        .getByText(/Its recording is damaged at line \d/)
        .first()
        .waitFor();
      await expect.poll(() => page.getByText('This class can’t be resumed').count()).toBe(1);
    }
    await expectNow(newcomer.getByRole('button', { name: 'Join', exact: true }).count()).toBe(0);
    await newcomer.getByRole('link', { name: 'Watch the class' }).click();
    const notice = 'The recording of this part is damaged, so some or all of it is missing.';
    await newcomer.getByText(notice, { exact: true }).waitFor();
    await newcomer.getByRole('button', { name: 'Inspect' }).click();
    await newcomer.getByRole('alert').filter({ hasText: 'This recording is damaged.' }).waitFor();
    await newcomer.getByRole('slider').first().waitFor();

    writeFileSync(file, whole);
    await phone.getByRole('region', { name: /^Your (copy|node)$/ }).waitFor();
    await latestOperation(phone, /red.*OK/s);
    await consolePage.getByText('1 of 1 here').waitFor();
    await wall.getByRole('heading', { name: 'Everybody can write.' }).waitFor();
  });
});
