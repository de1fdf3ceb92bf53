import { mkdtempSync, rmSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import os from 'node:os';
import path from 'node:path';
import express from 'express';
import { build } from 'vite';
import { expect, onTestFinished, test } from 'vitest';
import { MISTAKES, testHere } from '../challenges/solutions.ts';
import { launchBrowser } from '../support/chromium.ts';

const POLICY = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'";

test('a Web Worker gives the same report as Node.js, down to the digest of the recording', async () => {
  const outDir = mkdtempSync(path.join(os.tmpdir(), 'quorum-call-sandbox-'));
  onTestFinished(() => rmSync(outDir, { recursive: true }));
  const input = path.join(import.meta.dirname, '../../server/sandbox/browser-worker.ts');
  const rolldownOptions = { input, output: { entryFileNames: 'worker.js' } };
  await build({
    configFile: false,
    logLevel: 'error',
    build: { outDir, modulePreload: false, rolldownOptions },
  });
  const server = express()
    .get('/', (_, response) => void response.send('<title>Sandbox</title>'))
    .use(
      express.static(outDir, {
        setHeaders: (response) => response.setHeader('Content-Security-Policy', POLICY),
      }),
    )
    .listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);

  const { challenge, source } = MISTAKES.find(({ name }) => name.endsWith('no write-back'))!;
  const message = await page.evaluate(
    (request) =>
      new Promise((resolve, reject) => {
        const worker = new Worker('/worker.js', { type: 'module' });
        worker.onmessage = ({ data }) => data.kind === 'progress' || resolve(data);
        worker.onerror = (event) => reject(new Error(event.message));
        worker.postMessage(request);
      }),
    { challenge, source },
  );
  expect(message).toEqual({ kind: 'report', report: await testHere({ challenge, source }) });
});
