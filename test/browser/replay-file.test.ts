import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { SteppedStage } from '../support/browser-stepped.ts';

/** A recording replays to the same digests in Chromium as where it was made, and a damaged one says so. */
describe('a recording file in a browser', () => {
  const stage = new SteppedStage();

  async function open(name: string, content: Buffer) {
    const page = await stage.browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(`http://127.0.0.1:${stage.server.port}/replay`);
    await page
      .locator('input[type=file]')
      .setInputFiles({ name, mimeType: 'application/x-ndjson', buffer: content });
    return page;
  }

  test.each(['etcd', 'dynamo'])('the golden recording of %s agrees at every checkpoint', async (system) => {
    const page = await open(`${system}.jsonl`, readFileSync(`test/fixtures/golden/${system}-1.jsonl`));
    await page.getByText('All recorded digests match.').waitFor();
    await page.close();
  });

  test('one that ends in the middle of a line is played as far as it goes, and says so', async () => {
    const whole = readFileSync('test/fixtures/golden/etcd-1.jsonl');
    const page = await open('torn.jsonl', whole.subarray(0, whole.length - 40));
    await page.getByRole('slider').first().waitFor();
    await expect.poll(() => page.locator('body').innerText()).toMatch(/last line of the file is incomplete/i);
    await page.close();
  });

  test('one that an editor saved again is played, and says so; another encoding is named', async () => {
    const whole = readFileSync('test/fixtures/golden/etcd-1.jsonl', 'utf8');
    const saved = await open('saved.jsonl', Buffer.from(`\uFEFF${whole.replaceAll('\n', '\r\n')}\r\n`));
    await saved.getByText('re-saved with different line endings and blank lines').waitFor();
    await saved.getByText('All recorded digests match.').waitFor();
    await saved.close();
    const wide = await open('wide.jsonl', Buffer.from(`\uFEFF${whole}`, 'utf16le'));
    await wide.getByText('wide.jsonl is encoded as UTF-16: save it as UTF-8.').waitFor();
    await wide.close();
  });

  test('a folder that is dropped is named, and the place to drop stays', async () => {
    const page = await stage.browser.newPage();
    await page.goto(`http://127.0.0.1:${stage.server.port}/replay`);
    const place = await page.getByText('Drop a recording file here').boundingBox();
    const session = await page.context().newCDPSession(page);
    const data = { items: [], files: [path.resolve('test/fixtures/golden')], dragOperationsMask: 1 };
    for (const type of ['dragEnter', 'dragOver', 'drop'] as const) {
      await session.send('Input.dispatchDragEvent', {
        type,
        x: (place?.x ?? 0) + 5,
        y: (place?.y ?? 0) + 5,
        data,
      });
    }
    await page.getByText('golden cannot be read: it is a folder or no longer exists.').waitFor();
    await expect.poll(() => page.getByText('Drop a recording file here').isVisible()).toBe(true);
    await page.close();
  });
});
