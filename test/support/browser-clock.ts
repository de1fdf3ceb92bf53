import { setImmediate, setTimeout } from 'node:timers/promises';
import { expect } from 'vitest';
import { STEP_MS, SteppedClock } from '#scripts/support/storyboard/stepped-clock.ts';
import { realClock } from '#server/base/clock.ts';

/** Server time that follows each request. Every view that the request changes is published within it. */
const SETTLE_MS = 1000;
/** A wall that falls four seconds behind the server reconnects, so screens get to draw this often. */
const DRAW_EVERY_MS = 1000;
/** A condition that does not hold after this much server time never will. */
const WAIT_MAX_MS = 180_000;

/** The server's side of a `StageClock`. Pauses shorter than a step only yield to other work, and take real time. */
class YieldingClock extends SteppedClock {
  readonly #pauses = new Set<object>();

  get isYielding(): boolean {
    return this.#pauses.size > 0;
  }

  override after(ms: number, task: () => void): () => void {
    if (ms >= STEP_MS) return super.after(ms, task);
    const cancel = realClock.after(ms, () => {
      this.#pauses.delete(cancel);
      task();
    });
    this.#pauses.add(cancel);
    return () => {
      this.#pauses.delete(cancel);
      cancel();
    };
  }
}

export interface StageHooks {
  /** Whether a lesson's scene ran in the last step, and waits for nobody. */
  isScenePlaying(): boolean;
  letScreensDraw(): Promise<void>;
}

/**
 * Server time as a function of what a test does, whatever the machine's speed. Requests are handled one at a time. After
 * each, the clock settles: it runs until a second has passed in which no scene played. Otherwise only the test moves it.
 */
export class StageClock {
  readonly server = new YieldingClock();
  readonly #hooks: StageHooks;
  #queue: Promise<unknown> = Promise.resolve();
  #isBatching = false;
  #requests = 0;

  constructor(hooks: StageHooks) {
    this.#hooks = hooks;
  }

  /** Called by the server for each request. */
  onRequest(handle: () => void = () => undefined): void {
    this.#requests++;
    if (this.#isBatching) return handle();
    void this.#enqueue(() => {
      handle();
      return this.#settle();
    });
  }

  /** Makes a page send a request, and resolves when it has been handled. What the test does next cannot overtake it. */
  async request(action: () => Promise<unknown>): Promise<void> {
    const before = this.#requests;
    await action();
    await expect
      .poll(() => this.#requests, { interval: 10, message: 'the page sent no request' })
      .toBeGreaterThan(before);
    await this.settled();
  }

  /** Resolves when the clock has stopped, and the test's sockets have what was published. */
  async settled(): Promise<void> {
    await this.#enqueue(() => this.#idle());
  }

  pass(ms: number): Promise<void> {
    return this.#enqueue(async () => {
      for (let passed = 0; passed < ms; passed += STEP_MS) await this.#step();
    });
  }

  /** Runs until a condition on the server or on a test's socket holds, and then settles. `what` names it in the error. */
  until(what: string, condition: () => boolean): Promise<void> {
    return this.#enqueue(async () => {
      await this.#idle();
      if (typeof condition() !== 'boolean') throw new Error(`${what}: the condition must not read a page`);
      if (condition()) return;
      for (let passed = 0; !condition(); passed += STEP_MS) {
        if (passed > WAIT_MAX_MS) throw new Error(`timed out waiting for ${what}`);
        await this.#step();
      }
      await this.#settle();
    });
  }

  /** Lets a crowd send its requests at one instant, and settles once. */
  async together<T>(send: () => Promise<T>): Promise<T> {
    await this.settled();
    this.#isBatching = true;
    const result = await send().finally(() => (this.#isBatching = false));
    await this.#enqueue(() => this.#settle());
    return result;
  }

  #enqueue(task: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(task);
    this.#queue = done.catch(() => undefined);
    return done;
  }

  async #settle(): Promise<void> {
    for (let passed = 0, quiet = 0; quiet < SETTLE_MS; passed += STEP_MS) {
      if (passed > WAIT_MAX_MS) throw new Error('a scene does not end');
      await this.#step();
      quiet = this.#hooks.isScenePlaying() ? 0 : quiet + STEP_MS;
    }
  }

  async #step(): Promise<void> {
    await this.#idle();
    await this.server.pass(STEP_MS);
    await this.#idle();
    if (this.server.now() % DRAW_EVERY_MS === 0) await this.#hooks.letScreensDraw();
  }

  /** A slow disk must take no server time. */
  async #idle(): Promise<void> {
    const isUsingDisk = () => process.getActiveResourcesInfo().some((kind) => /^(FSReq|CloseReq)/.test(kind));
    await setImmediate();
    while (this.server.isYielding || isUsingDisk()) await setTimeout(1);
  }
}
