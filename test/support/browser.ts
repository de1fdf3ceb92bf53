import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Browser, BrowserContext, BrowserContextOptions, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll } from 'vitest';
import type { ClassTab } from '#client/src/ui/router.ts';
import type { Seated } from './browser-line.ts';
import { BrowserSession } from './browser-session.ts';
import { showAllControls } from './dashboard.ts';

/** The seed of every simulation that does not bring its own. */
export const SEED = 7;

export interface TestServer {
  readonly port: number;
  readonly dataDir: string;
  start(): Promise<void>;
  stop(): Promise<void>;
}

/** A real server process, started as `npm start` starts it. */
export class ServerProcess implements TestServer {
  readonly dataDir = mkdtempSync(path.join(tmpdir(), 'quorum-call-browser-'));
  readonly #env: Readonly<Record<string, string>>;
  #process: ChildProcess | null = null;
  #port = 0;

  /** `env`: settings beside the usual ones, read when it starts. */
  constructor(env: Readonly<Record<string, string>> = {}) {
    this.#env = env;
  }

  /** As the browsers reach it; the same after a restart. */
  get port(): number {
    return this.#port;
  }

  async start(): Promise<void> {
    const child = spawn(process.execPath, ['--enable-source-maps', 'dist/server/main.js'], {
      env: {
        ...process.env,
        PORT: String(this.#port),
        HOST: '127.0.0.1',
        DATA_DIR: this.dataDir,
        LOG_LEVEL: 'error',
        // Several browsers beside the server on two cores make it late through no fault of its own.
        LAG_MAX_MS: '600000',
        PING_INTERVAL_MS: '3000',
        // A busy page must not lose its connection, and with it the next command.
        PING_TIMEOUT_MS: '20000',
        // A busy machine stalls the server, and the notice would move the console's buttons.
        SLOW_AFTER_MS: '0',
        ...this.#env,
      },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    this.#process = child;
    this.#port = await new Promise<number>((resolve, reject) => {
      let text = '';
      child.once('exit', () => reject(new Error(`the server did not start: ${text}`)));
      child.stdout.on('data', (chunk: Buffer) => {
        text += chunk.toString();
        const port = /listening on (\d+)/.exec(text)?.[1];
        if (port !== undefined) resolve(Number(port));
      });
    });
  }

  /** Ends the process as a power cut would. */
  async kill(): Promise<void> {
    await this.#end('SIGKILL');
  }

  async stop(): Promise<void> {
    await this.#end('SIGTERM');
    rmSync(this.dataDir, { recursive: true, force: true });
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    const child = this.#process;
    if (child === null || child.exitCode !== null) return;
    const gone = once(child, 'exit');

    child.kill(signal);
    await gone;
    this.#process = null;
  }
}

/** Server settings for tests that wait until a silent connection is given up. */
export const QUICK_DISCONNECT = { PING_INTERVAL_MS: '1000', PING_TIMEOUT_MS: '3000' };

/** A server and a browser that start before the first test of a file or suite, and stop after the last. */
export abstract class BaseStage<Server extends TestServer> extends BrowserSession {
  readonly server: Server;

  constructor(server: Server, browserArgs: readonly string[] = []) {
    super(browserArgs);
    this.server = server;
    beforeAll(() => server.start());
    afterAll(() => server.stop());
  }

  /** A classroom that this server has already. */
  enter({ code, id, secret }: Pick<Room, 'code' | 'id' | 'secret'>): BrowserClass {
    const room = {
      code,
      id,
      secret,
      consoleUrl: `/console/${code}#${secret}`,
      screenUrl: `/screen/${code}`,
      joinUrl: `/j/${code}`,
    };
    return new BrowserClass(this.browser, `http://127.0.0.1:${this.server.port}`, room);
  }

  /** Opens a classroom as a form says; its pages reach the server under `host`. */
  open(form: object, host?: string): Promise<BrowserClass> {
    return BrowserClass.open(this.browser, this.server, form, host);
  }
}

/** A real server process in real time, for tests about reconnecting and restarting. Other tests use `SteppedStage`. */
export class Stage extends BaseStage<ServerProcess> {
  /** `env`: settings of the server, read when it starts. */
  constructor(env: Readonly<Record<string, string>> = {}) {
    super(new ServerProcess(env));
  }
}

export type Room = {
  readonly code: string;
  readonly id: string;
  readonly secret: string;
  readonly consoleUrl: string;
  readonly screenUrl: string;
  readonly joinUrl: string;
};

/** Phones that keep still: many that animate every message would take the machine from what is tested. */
export const PHONE: BrowserContextOptions = {
  viewport: { width: 390, height: 844 },
  reducedMotion: 'reduce',
};

type Motion = BrowserContextOptions['reducedMotion'];

/** A class in real browsers: a console, a wall and student pages, each in a context of its own. */
export class BrowserClass {
  readonly origin: string;
  readonly room: Room;
  readonly #browser: Browser;

  constructor(browser: Browser, origin: string, room: Room) {
    this.#browser = browser;
    this.origin = origin;
    this.room = room;
  }

  static async open(
    browser: Browser,
    server: TestServer,
    form: object,
    host = '127.0.0.1',
  ): Promise<BrowserClass> {
    const response = await fetch(`http://127.0.0.1:${server.port}/api/classrooms`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify('system' in form ? { seed: SEED, ...form } : form),
    });
    if (response.status !== 201) throw new Error(await response.text());
    return new BrowserClass(browser, `http://${host}:${server.port}`, (await response.json()) as Room);
  }

  /** `prepare` has the first word: before anything is loaded. */
  async page(
    pathname: string,
    options: BrowserContextOptions = PHONE,
    prepare: (context: BrowserContext) => Promise<void> = () => Promise.resolve(),
  ): Promise<Page> {
    const context = await this.#browser.newContext({ reducedMotion: 'reduce', ...options });
    await prepare(context);
    const page = await context.newPage();

    await page.goto(this.origin + pathname);
    return page;
  }

  /** The dashboard, with all its controls shown. */
  async console(reducedMotion: Motion = 'reduce'): Promise<Page> {
    const page = await this.page(this.room.consoleUrl, {
      viewport: { width: 1440, height: 900 },
      reducedMotion,
    });
    await showAllControls(page);
    return page;
  }

  async wall(reducedMotion: Motion = 'reduce'): Promise<Page> {
    return this.page(this.room.screenUrl, { viewport: { width: 1280, height: 720 }, reducedMotion });
  }

  async student(name: string, options: BrowserContextOptions = PHONE): Promise<Page> {
    const page = await this.page(this.room.joinUrl, options);
    await join(page, name);
    return page;
  }

  /** A tab of the class's page, in a browser that has stored the teacher's key. */
  classPage(tab: ClassTab): Promise<Page> {
    const { id, code, secret } = this.room;
    const key = { name: `quorum-call:instructor:${code.replace('-', '')}`, value: secret };
    const storageState = { cookies: [], origins: [{ origin: this.origin, localStorage: [key] }] };
    return this.page(`/recordings?class=${id}&tab=${tab}`, {
      viewport: { width: 1366, height: 768 },
      storageState,
    });
  }

  /** Opens a page for a student who has joined as a socket, and closes that socket. */
  async moveToPhone({ line, token }: Seated): Promise<Page> {
    line.close();
    const seat = { name: `quorum-call:seat:${this.room.code.replace('-', '')}`, value: token };
    const storageState = { cookies: [], origins: [{ origin: this.origin, localStorage: [seat] }] };
    const page = await this.page(this.room.joinUrl, { ...PHONE, storageState });
    await page.getByRole('button', { name: 'Menu', exact: true }).waitFor();
    return page;
  }
}

export async function join(page: Page, name: string): Promise<void> {
  await page.getByLabel('Your name').fill(name);
  await page.getByRole('button', { name: 'Join', exact: true }).click();
  await page.getByRole('button', { name: 'Menu', exact: true }).waitFor();
}

/** The student's node, as its page says. */
export async function nodeOf(page: Page): Promise<string> {
  const heading = await page.getByRole('heading', { level: 1 }).filter({ hasText: /n\d/ }).textContent();
  return /n\d+/.exec(heading ?? '')?.[0] ?? '';
}

/** Opens the node's internals, with the whole request form and the history, unless the phone shows them already. */
export async function openNode(page: Page): Promise<void> {
  const inside = page.getByRole('button', { name: 'Inside your node' });
  const details = page.getByRole('region', { name: /^(Run an operation|Your operations)$/ });
  await inside.or(details).first().waitFor();
  if ((await details.count()) === 0) await inside.click();
}

/** Asks an operation at a student's page, of the first key unless another is named. */
export async function operate(page: Page, kind: string, value?: string, key?: string): Promise<void> {
  await openNode(page);
  const dock = page.getByRole('region', { name: 'Run an operation' });
  if (key !== undefined) await dock.getByLabel('Key').selectOption(key);
  if (value !== undefined) await dock.getByRole('textbox').fill(value);
  await dock.getByRole('button', { name: new RegExp(`^${kind}`) }).click();
}

function latest(page: Page): Locator {
  return page.getByRole('region', { name: 'Your operations' }).getByRole('listitem').first();
}

/** Waits until the student's latest operation reads so. */
export async function latestOperation(page: Page, text: RegExp): Promise<void> {
  await openNode(page);
  await latest(page).filter({ hasText: text }).waitFor();
}
