import path from 'node:path';
import type { Page } from 'playwright-core';
import { vi } from 'vitest';
import { startServer, type Server } from '#scripts/support/storyboard/server.ts';
import { LessonDriver } from '#server/classrooms/teaching/lesson-driver.ts';
import { platform } from '#server/platform/node.ts';
import { Gateway } from '#server/sockets/gateway.ts';
import { BaseStage, SEED, type TestServer } from './browser.ts';
import { StageClock } from './browser-clock.ts';
import './shared-rehearsals.ts';

/** The bound with which the server draws a simulation's seed. Codes and ids have other bounds, and stay random. */
const SEED_BOUND = 2 ** 32 - 1;

const SETTINGS = {
  // Server time runs faster than a page reconnects, and its student must not count as away meanwhile.
  AWAY_AFTER_MS: '30000',
  // The classes of earlier tests stop running.
  IDLE_AFTER_MS: '2000',
};

/** The storyboard's server, in the test's process, with the built pages and a fixed seed. */
class SteppedServer implements TestServer {
  readonly clock: StageClock;
  /** The pages that are open. */
  pages: () => Page[] = () => [];
  readonly #env: Readonly<Record<string, string>>;
  /** The lessons that have had a tick since the last look. */
  readonly #lessons = new Set<LessonDriver>();
  #server: Server | null = null;

  constructor(env: Readonly<Record<string, string>>) {
    this.#env = env;
    this.clock = new StageClock({
      isScenePlaying: () => {
        const lessons = [...this.#lessons];
        this.#lessons.clear();
        return lessons.some(isRunningByItself);
      },
      letScreensDraw: async () => void (await Promise.all(this.pages().filter(isScreen).map(drawTwice))),
    });
  }

  get port(): number {
    return Number(new URL(this.#started.origin).port);
  }

  get dataDir(): string {
    return this.#started.dataDir;
  }

  get operator(): Server['operator'] {
    return this.#started.operator;
  }

  async start(): Promise<void> {
    const { randomInt } = platform;
    vi.spyOn(platform, 'randomInt').mockImplementation((bound) =>
      bound === SEED_BOUND ? SEED : randomInt(bound),
    );
    this.#observeLessons();
    this.#observeSockets();
    const root = path.join(import.meta.dirname, '../..');
    this.#use(await startServer(root, this.clock.server, { ...SETTINGS, ...this.#env }));
  }

  /** The next server has the same port and data, and a date that is `laterMs` later. */
  async restart(laterMs: number): Promise<void> {
    await this.clock.settled();
    this.#use(await this.#started.restart(laterMs));
  }

  async stop(): Promise<void> {
    await this.clock.settled();
    await this.#started.stop();
    vi.restoreAllMocks();
  }

  get #started(): Server {
    if (this.#server === null) throw new Error('the server has not started');
    return this.#server;
  }

  #use(server: Server): void {
    this.#server = server;
    server.http.on('request', ({ method, url }, response) => {
      if (method !== 'GET' && url.includes('/api/')) response.once('finish', () => this.clock.onRequest());
    });
  }

  #observeLessons(): void {
    const lessons = this.#lessons;
    const { tick } = LessonDriver.prototype;
    vi.spyOn(LessonDriver.prototype, 'tick').mockImplementation(function (cluster) {
      lessons.add(this);
      tick.call(this, cluster);
    });
  }

  /** Digests, pings and the reconnections of screens, depend on a page's speed. So they do not move the clock. */
  #observeSockets(): void {
    const { clock } = this;
    const { attach } = Gateway.prototype;
    vi.spyOn(Gateway.prototype, 'attach').mockImplementation(function (admission, client) {
      const session = attach.call(this, admission, client);
      if (session === null) return null;
      if (admission.kind === 'student' && admission.person !== null) clock.onRequest();
      return {
        closed: () => session.closed(),
        receive(event, args) {
          if (event === 'digest' || event === 'ping') session.receive(event, args);
          else clock.onRequest(() => session.receive(event, args));
        },
      };
    });
  }
}

function isRunningByItself({ isPlaying, players }: LessonDriver): boolean {
  return (
    isPlaying &&
    players.every(
      ({ cards, deciding, cluster }) =>
        cards.length + deciding.length === 0 && !cluster.sequencer.simulation.class.held,
    )
  );
}

const isScreen = (page: Page): boolean => /\/(console|screen)\//.test(page.url());

/** A page that is reloading or closing has nothing to draw. */
async function drawTwice(page: Page): Promise<void> {
  await page
    .evaluate('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))')
    .catch(() => undefined);
}

/** A stage on a `StageClock`: no server time passes while the test waits for a page. */
export class SteppedStage extends BaseStage<SteppedServer> {
  /** `env`: settings of the server, read when it starts. */
  constructor(env: Readonly<Record<string, string>> = {}, browserArgs: readonly string[] = []) {
    super(new SteppedServer(env), browserArgs);
    this.server.pages = () => this.pages;
  }

  get clock(): StageClock {
    return this.server.clock;
  }
}
