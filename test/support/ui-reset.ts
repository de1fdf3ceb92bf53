/*
 * The UI test files of one worker share a window. This setup file runs before each of them, and afterwards removes
 * what a closed tab would lose: timers, listeners, channels, storage, the document and the state of client modules.
 */
import { BroadcastChannel } from 'node:worker_threads';
import { afterAll, vi } from 'vitest';

const cleanups: (() => void)[] = [];

/** Replaces a property until the file ends. Unlike a spy or a stub, it survives the resets that tests make. */
function replace(owner: object, name: string, value: unknown): void {
  const original = owner[name];
  owner[name] = value;
  cleanups.push(() => (owner[name] = original));
}

/** Calls `undo` for each call of a method when the file ends. */
function undoCalls(owner: object, name: string, undo: (result: unknown, args: unknown[]) => void): void {
  const original = owner[name];
  replace(owner, name, (...args: unknown[]) => {
    const result = original.apply(owner, args);
    cleanups.push(() => undo(result, args));
    return result;
  });
}

undoCalls(globalThis, 'setTimeout', (timer) => clearTimeout(timer));
undoCalls(globalThis, 'setInterval', (timer) => clearInterval(timer));
undoCalls(globalThis, 'requestAnimationFrame', (frame) => cancelAnimationFrame(frame));
for (const target of [window, document])
  undoCalls(target, 'addEventListener', (_, args) => target.removeEventListener(...args));

// happy-dom has no BroadcastChannel, and Node's channels span the process.
replace(
  globalThis,
  'BroadcastChannel',
  class extends BroadcastChannel {
    constructor(name: string) {
      super(name);
      cleanups.push(() => this.close());
    }
  },
);

const initialUrl = location.href;

afterAll(async () => {
  vi.useRealTimers();
  await vi.dynamicImportSettled();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  for (const cleanup of cleanups) cleanup();

  localStorage.clear();
  sessionStorage.clear();
  window.happyDOM.setURL(initialUrl);
  history.replaceState(null, '', initialUrl);
  // Testing Library's `screen` is bound to this body, so it is emptied and not replaced.
  document.head.replaceChildren();
  document.body.replaceChildren();
  for (const element of [document.documentElement, document.body]) {
    for (const name of element.getAttributeNames()) element.removeAttribute(name);
    element.scrollTop = 0;
  }
  vi.resetModules();
});
