import { expect, test } from 'vitest';
import { request } from '../support/api.ts';
import { openClass, startApp } from '../support/app.ts';
import { join } from '../support/browser-line.ts';

const PATIENTLY = { timeout: 60_000 };

test('a lagging server refuses new classes only while somebody is in a class', async () => {
  const { url } = await startApp({
    env: { LAG_MAX_MS: '50', CREATE_PER_HOUR: '100000', MAX_CLASSROOMS: '1000' },
  });
  const form = { system: 'single-copy', nodes: 2 };
  const { line } = await join(url, (await openClass(url, form)).code);
  async function openUnderLag() {
    // The server runs in this thread, so this holds up its event loop.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
    return request(url, 'POST /api/classrooms', null, form);
  }

  await expect
    .poll(openUnderLag, PATIENTLY)
    .toMatchObject({ status: 503, body: { error: { code: 'overloaded' } } });
  line.close();
  await expect.poll(openUnderLag, PATIENTLY).toMatchObject({ status: 201 });
});
