import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import type { Operator } from '#server/access/operator.ts';

/** Opens the address that the server's terminal would show, and waits until the browser is signed in. Returns it. */
export async function signInAsOperator(
  page: Page,
  origin: string,
  { operator }: { readonly operator: Operator },
): Promise<string> {
  const address = `${origin}/#operator=${operator.issueToken()}`;
  await page.goto(address);
  const isSignedIn = async () =>
    operator.isSession(await page.evaluate(() => localStorage.getItem('quorum-call:operator')));
  await expect.poll(isSignedIn).toBe(true);
  return address;
}
