import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { SteppedStage } from '../support/browser-stepped.ts';

/** A recording replays to the same digests in Chromium as where it was made, and a damaged one says so. */
describe('a recording file in a browser', () => {
  const stage = new SteppedStage();

  async function open(name: string, content: Buffer) {
    const page = await stage.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(`http://127.0.0.1:${stage.server.port}/replay`);
    await page
      .locator('input[type=file]')
      .setInputFiles({ name, mimeType: 'application/x-ndjson', buffer: content });
    await page.getByRole('button', { name: 'Inspect' }).click();
    return page;
  }

  test('one that an editor saved again is played, and says so', async () => {
    const whole = readFileSync('test/fixtures/golden/etcd-1.jsonl', 'utf8');
    const saved = await open(
      'saved.jsonl',
      Buffer.from(`\uFEFF${whole.replaceAll('\n', '\r\n')}\r\n`, 'utf16le'),
    );
    await saved.getByText('saved again with different line endings and blank lines').waitFor();
    await saved.getByText('All recorded digests match.').waitFor();
  });

  test('a folder that is dropped is named, and the place to drop stays', async () => {
    const page = await stage.newPage();
    await page.goto(`http://127.0.0.1:${stage.server.port}/replay`);
    const place = await page.getByText('Open a recording file').boundingBox();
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
    await expect.poll(() => page.getByText('Open a recording file').isVisible()).toBe(true);
  });
});
