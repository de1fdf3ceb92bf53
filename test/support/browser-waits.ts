import { setTimeout } from 'node:timers/promises';
import type { Browser, Locator, Page } from 'playwright-core';
import type { SteppedClock } from '../../scripts/support/storyboard/stepped-clock.ts';
import { WAIT_TIMEOUT_MS } from './browser.ts';

/** Server time between two checks of a condition. */
const ADVANCE_MS = 200;
/** Real time for the pages to show a step. A wall that falls four seconds behind the server reconnects. */
const RENDER_MS = 50;
/** An action that takes longer than this is probably waiting for its element. */
const ACTION_MS = 150;

const ACTIONS = ['check', 'click', 'fill', 'focus', 'press', 'selectOption', 'setInputFiles'] as const;

const HAS_STATE = {
  attached: async (locator: Locator) => (await locator.count()) > 0,
  detached: async (locator: Locator) => (await locator.count()) === 0,
  visible: (locator: Locator) => locator.isVisible(),
  hidden: (locator: Locator) => locator.isHidden(),
};

/**
 * Advances the clock until the condition holds; false on a timeout. Each step waits for the check before it, so a busy
 * page slows the server down instead of missing what happens.
 */
export async function stepUntil(
  clock: SteppedClock,
  condition: () => boolean | Promise<boolean>,
  timeout = WAIT_TIMEOUT_MS,
): Promise<boolean> {
  const deadline = performance.now() + timeout;
  while (!(await condition())) {
    if (performance.now() > deadline) return false;
    await clock.pass(ADVANCE_MS);
    await setTimeout(RENDER_MS);
  }
  return true;
}

/**
 * Makes `waitFor` and the actions of locators advance the clock while they wait. Nearly everything on a page arrives
 * with a server tick, so a wait that left the clock stopped would hang. Returns a function that undoes it.
 */
export function stepWhileLocatorsWait(browser: Browser, clock: SteppedClock): () => void {
  let restore: (() => void) | undefined;
  // Playwright does not export the class, so its prototype comes from the first page.
  browser.on('context', (context) =>
    context.once('page', (page) => {
      restore ??= wrapMethods(Object.getPrototypeOf(page.locator('html')) as Locator, clock);
    }),
  );
  return () => restore?.();
}

function wrapMethods(prototype: Locator, clock: SteppedClock): () => void {
  const originals = Object.getOwnPropertyDescriptors(prototype);
  prototype.waitFor = async function (this: Locator, { state = 'visible', timeout } = {}) {
    if (await stepUntil(clock, () => HAS_STATE[state](this), timeout)) return;
    throw new Error(`${String(this)} did not become ${state}. ${await describePage(this.page())}`);
  };
  for (const name of ACTIONS) {
    const action = prototype[name] as (...args: unknown[]) => Promise<unknown>;
    Object.assign(prototype, {
      [name](this: Locator, ...args: unknown[]) {
        return stepDuring(clock, this, action.apply(this, args));
      },
    });
  }
  return () => void Object.defineProperties(prototype, originals);
}

/** As in `stepUntil`, each step waits for an answer from the page. */
async function stepDuring<T>(clock: SteppedClock, locator: Locator, action: Promise<T>): Promise<T> {
  const settled = Promise.allSettled([action]);
  const isSettledWithin = (wait: Promise<unknown>) =>
    Promise.race([settled.then(() => true), Promise.allSettled([wait]).then(() => false)]);
  while (
    !(await isSettledWithin(setTimeout(ACTION_MS))) &&
    !(await isSettledWithin(locator.page().title()))
  ) {
    await clock.pass(ADVANCE_MS);
  }
  return action.catch(async (error: Error) => {
    error.message += `\n${await describePage(locator.page())}`;
    throw error;
  });
}

/** For the message of a failed wait. */
async function describePage(page: Page): Promise<string> {
  const text = await page.evaluate<string>('document.body.innerText').catch(() => 'nothing: it is closed');
  const errors = (await page.pageErrors()).map(({ message }) => `\nIt threw: ${message}`);
  return `The page says: ${text.replace(/\s+/g, ' ')}${errors.join('')}`;
}
