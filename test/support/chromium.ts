import { chromium, type Browser } from 'playwright-core';

/** Chromium without a screen; `classroom.test` is this machine under a name that is not localhost. */
export async function launchBrowser(): Promise<Browser> {
  return chromium.launch({
    executablePath: process.env['CHROMIUM'] ?? '/usr/bin/chromium',
    args: [
      '--no-sandbox',
      '--disable-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      '--host-resolver-rules=MAP classroom.test 127.0.0.1',
    ],
  });
}
