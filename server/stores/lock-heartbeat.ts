import fs from 'node:fs/promises';
import { Worker } from 'node:worker_threads';
import { beatLine, machineMs } from './lock-entry.ts';

const BEAT_EVERY_MS = 250;
/**
 * How long after a heartbeat the holder may write without checking the lock. A server that takes over after a timeout
 * waits longer than this before it writes.
 */
export const HEARTBEAT_VALID_MS = 750;

/**
 * Runs in a worker thread, so that heartbeats continue while a large replay blocks the main thread. It reopens the file
 * each time, so that network file systems propagate the write. It never creates the file, because a missing one may
 * mean a takeover. It is a string so that it works both from source and from the bundle.
 */
const WORKER_SOURCE = `
const { closeSync, openSync, writeSync } = require('node:fs');
const { workerData } = require('node:worker_threads');
const { file, at, every, shared } = workerData;
const last = new BigInt64Array(shared);
setInterval(() => {
  const [now, wall] = [process.hrtime.bigint() / 1000000n, BigInt(Date.now())];
  try {
    const open = openSync(file, 'r+');
    try {
      writeSync(open, 'serves ' + String(now).padStart(16, '0'), at);
    } finally {
      closeSync(open);
    }
    Atomics.store(last, 0, now);
    Atomics.store(last, 1, wall);
  } catch {}
}, every);
`;

/** Keeps a folder lock alive. */
export class LockHeartbeat {
  readonly #file: string;
  readonly #at: number;
  /** The last heartbeat by the monotonic clock and by the wall clock, since the former stops during a suspend. */
  readonly #last = new BigInt64Array(new SharedArrayBuffer(16));
  readonly #worker: Worker;

  /** `at`: the offset of the heartbeat line in the file. */
  constructor(file: string, at: number) {
    this.#file = file;
    this.#at = at;
    const workerData = { file, at, every: BEAT_EVERY_MS, shared: this.#last.buffer };
    this.#worker = new Worker(WORKER_SOURCE, { eval: true, execArgv: [], workerData });
    this.#worker.unref();
    // If the thread fails, writes check the lock themselves.
    this.#worker.on('error', () => undefined);
  }

  /** Whether the last heartbeat is recent enough that no other server can be writing. */
  get isFresh(): boolean {
    const [machine = 0n, wall = 0n] = [Atomics.load(this.#last, 0), Atomics.load(this.#last, 1)];
    const wallElapsedMs = Math.abs(Date.now() - Number(wall));
    return machineMs() - Number(machine) < HEARTBEAT_VALID_MS && wallElapsedMs < HEARTBEAT_VALID_MS;
  }

  /** Writes a heartbeat now. Throws file system errors: ENOENT if the lock file was deleted. */
  async beat(): Promise<void> {
    const [machine, wall] = [machineMs(), Date.now()];
    await beat(this.#file, this.#at, true);
    Atomics.store(this.#last, 0, BigInt(machine));
    Atomics.store(this.#last, 1, BigInt(wall));
  }

  async stop(): Promise<void> {
    await this.#worker.terminate();
  }
}

export async function beat(file: string, at: number, serves: boolean): Promise<void> {
  const handle = await fs.open(file, 'r+');
  try {
    await handle.write(beatLine(serves, machineMs()), at);
  } finally {
    await handle.close();
  }
}
