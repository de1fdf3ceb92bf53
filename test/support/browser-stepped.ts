import path from 'node:path';
import { afterAll, beforeAll, vi } from 'vitest';
import { startServer, type Server } from '../../scripts/support/storyboard/server.ts';
import { STEP_MS, SteppedClock } from '../../scripts/support/storyboard/stepped-clock.ts';
import { realClock } from '../../server/base/clock.ts';
import { platform } from '../../server/platform/node.ts';
import { BaseStage, SEED, type TestServer } from './browser.ts';
import { stepUntil, stepWhileLocatorsWait } from './browser-waits.ts';
import './shared-rehearsals.ts';

/** The bound with which the server draws a simulation's seed. Codes and ids have other bounds, and stay random. */
const SEED_BOUND = 2 ** 32 - 1;

/** Pauses shorter than a step only yield to other work, such as a download, which must finish while time is stopped. */
class YieldingClock extends SteppedClock {
  override after(ms: number, task: () => void): () => void {
    return ms < STEP_MS ? realClock.after(ms, task) : super.after(ms, task);
  }
}

/** The storyboard's server, in the test's process, with the built pages and a fixed seed. */
class SteppedServer implements TestServer {
  readonly clock = new YieldingClock();
  readonly #env: Readonly<Record<string, string>>;
  #server: Server | null = null;

  constructor(env: Readonly<Record<string, string>>) {
    this.#env = env;
  }

  get port(): number {
    return Number(new URL(this.#started.origin).port);
  }

  get dataDir(): string {
    return this.#started.dataDir;
  }

  async start(): Promise<void> {
    const { randomInt } = platform;
    vi.spyOn(platform, 'randomInt').mockImplementation((bound) =>
      bound === SEED_BOUND ? SEED : randomInt(bound),
    );
    // Stepped time runs faster than a reloaded page reconnects, and its student must not count as away meanwhile.
    const env = { AWAY_AFTER_MS: '30000', ...this.#env };
    this.#server = await startServer(path.join(import.meta.dirname, '../..'), this.clock, env);
  }

  async stop(): Promise<void> {
    await this.#started.stop();
    vi.mocked(platform.randomInt).mockRestore();
  }

  get #started(): Server {
    if (this.#server === null) throw new Error('the server has not started');
    return this.#server;
  }
}

/**
 * A stage whose server time passes only while the test waits: for a locator, in `until`, or through `clock`.
 * Loading a page or running axe takes no server time, however slow the machine is.
 */
export class SteppedStage extends BaseStage<SteppedServer> {
  /** `env`: settings of the server, read when it starts. */
  constructor(env: Readonly<Record<string, string>> = {}) {
    super(new SteppedServer(env));
    let restoreLocators: (() => void) | undefined;
    beforeAll(() => void (restoreLocators = stepWhileLocatorsWait(this.browser, this.clock)));
    afterAll(() => restoreLocators?.());
  }

  get clock(): SteppedClock {
    return this.server.clock;
  }

  /** Advances server time until the condition holds. `what` names it in the error. */
  async until(what: string, condition: () => boolean | Promise<boolean>): Promise<void> {
    if (!(await stepUntil(this.clock, condition))) throw new Error(`timed out waiting for ${what}`);
  }
}
