import { spawn, type ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { io, type Socket } from 'socket.io-client';
import type { Cue } from '#shared/wire/classroom.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import type { ClientToServer, ServerToClient } from '#shared/wire/events.ts';
import type { InstructorCommand } from '#shared/wire/watch.ts';
import { cpuMsOf } from '../measure.ts';
import { placeServer } from './cores.ts';
import { Crowd } from './crowd.ts';
import { PROFILE_FOLDER } from './profile.ts';

export type Instructor = Socket<ServerToClient, ClientToServer>;
type Settings = Readonly<Record<string, string>>;

/** The folder whose build is measured, such as that of an earlier release. */
const { CHECKOUT = '.' } = process.env;

/** Runs a measurement with a server on an empty folder and a crowd, and removes both afterwards. */
export async function withServer<T>(
  settings: Settings,
  measure: (server: Server, crowd: Crowd) => Promise<T>,
): Promise<T> {
  const server = new Server(settings);
  const crowd = new Crowd();
  try {
    await server.start();
    return await measure(server, crowd);
  } finally {
    crowd.stop();
    await server.remove();
  }
}

/** The built server, on loopback. */
export class Server {
  readonly folder = mkdtempSync(path.join(tmpdir(), 'quorum-call-bench-'));
  readonly #settings: Settings;
  readonly #consoles: Instructor[] = [];
  #process: ChildProcess | null = null;
  #port = 0;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  get url(): string {
    return `http://127.0.0.1:${this.#port}`;
  }

  /** CPU time of the process so far. Linux only. */
  get cpuMs(): number {
    return cpuMsOf(this.#process?.pid);
  }

  /** How long the event loop has been ready to run, but without a core. Linux only. */
  get waitMs(): number {
    return Number(readFileSync(`/proc/${this.#process?.pid}/schedstat`, 'utf8').split(' ')[1]) / 1e6;
  }

  /** Resident memory now, or at its peak. Linux only. */
  memoryKb(field: 'VmRSS' | 'VmHWM' = 'VmRSS'): number {
    const status = readFileSync(`/proc/${this.#process?.pid}/status`, 'utf8');
    return Number(new RegExp(`${field}:\\s+(\\d+)`).exec(status)?.[1] ?? NaN);
  }

  /** Characters sent to all browsers so far. */
  async sentCharacters(): Promise<number> {
    const metrics = await (await fetch(`${this.url}/metrics`)).text();
    return Number(/^quorum_call_sent_characters_total (\d+)/m.exec(metrics)?.[1] ?? NaN);
  }

  /** Resolves when it listens; after a `kill`, on the same port. */
  async start(): Promise<void> {
    const own = { PORT: String(this.#port), HOST: '127.0.0.1', DATA_DIR: this.folder, LOG_LEVEL: 'error' };
    const profiling = PROFILE_FOLDER === undefined ? [] : ['--cpu-prof', `--cpu-prof-dir=${PROFILE_FOLDER}`];
    const started = spawn(process.execPath, [...profiling, 'dist/server/main.js'], {
      cwd: CHECKOUT,
      env: { ...process.env, ...own, ...this.#settings },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    this.#process = started;
    this.#port = await new Promise((resolve, reject) => {
      let text = '';
      started.once('exit', () => reject(new Error(`the server did not start: ${text}`)));
      started.stdout.on('data', (chunk: Buffer) => {
        text += chunk.toString();
        const port = /listening on (\d+)/.exec(text)?.[1];
        if (port !== undefined) resolve(Number(port));
      });
    });
    placeServer(started.pid);
  }

  async kill(): Promise<void> {
    // A profile is written only at an orderly exit.
    if (this.#process?.kill(PROFILE_FOLDER === undefined ? 'SIGKILL' : 'SIGTERM') === true)
      await once(this.#process, 'exit');
  }

  async remove(): Promise<void> {
    for (const instructor of this.#consoles) instructor.disconnect();
    await this.kill();
    rmSync(this.folder, { recursive: true, force: true });
  }

  async openClass(body: object): Promise<{ code: string; secret: string }> {
    const response = await fetch(`${this.url}/api/classrooms`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
    if (response.status !== 201)
      throw new Error(`POST /api/classrooms: ${response.status} ${await response.text()}`);
    return (await response.json()) as { code: string; secret: string };
  }

  /** The instructor's console, once it has the recording. `listen` is called before the first event arrives. */
  async openConsole(
    { code, secret }: { code: string; secret: string },
    listen: (instructor: Instructor) => void = () => undefined,
  ): Promise<Instructor> {
    const instructor: Instructor = io(this.url, {
      transports: ['websocket'],
      forceNew: true,
      query: { room: code, classroom: 'deltas' },
      auth: { wire: WIRE_VERSION, role: 'instructor', secret },
      ackTimeout: 30_000,
    });
    this.#consoles.push(instructor);
    listen(instructor);
    await new Promise<void>((resolve, reject) => {
      instructor.once('recording', () => resolve());
      instructor.once('connect_error', reject);
    });
    return instructor;
  }
}

/** Sends a command to every cluster. Throws if it is refused. */
export async function command(instructor: Instructor, given: InstructorCommand): Promise<void> {
  const reply = await instructor.emitWithAck('everywhere', { ref: randomUUID(), command: given });
  if (!reply.ok) throw new Error(`${given.kind}: ${reply.message}`);
}

/** Throws if it is refused. */
export async function cue(instructor: Instructor, given: Cue): Promise<void> {
  const reply = await instructor.emitWithAck('cue', { ref: randomUUID(), cue: given });
  if (!reply.ok) throw new Error(`${given.kind}: ${reply.message}`);
}

/** How long each of ten partitions took to reach each of the screens. */
export async function cutDelays(instructor: Instructor, crowd: Crowd, screens: number): Promise<number[]> {
  const cut = { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false } as const;
  const delays: number[] = [];
  for (let round = 0; round < 10; round++) {
    delays.push(...(await crowd.delays('cut', screens, () => command(instructor, cut))));
    await command(instructor, { kind: 'heal', between: null });
  }
  return delays;
}
