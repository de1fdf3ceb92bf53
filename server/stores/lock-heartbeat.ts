import fs from 'node:fs/promises';
import { Worker } from 'node:worker_threads';
import { beatLine, machineMs } from './lock-entry.ts';

const BEAT_EVERY_MS = 250;
/**
 * After a sign of life its holder may write for so long without looking again. A newcomer that takes the
 * folder from somebody silent waits for longer than this before it writes.
 */
export const SURE_MS = 750;

/**
 * Beats in a thread of its own: a server that folds a large class for seconds is alive. It opens the file by
 * its name each time, so that a network file system passes the beat on, and never creates it: a file that is
 * gone was taken away by whoever took over. Plain text, since a thread starts from built and from source code.
 */
const BEATING = `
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

/** The signs of life of a server that holds a folder. */
export class LockHeartbeat {
  readonly #file: string;
  readonly #at: number;
  /** The last sign of life, by the machine's clock and by the calendar: the first stands while a laptop sleeps. */
  readonly #last = new BigInt64Array(new SharedArrayBuffer(16));
  readonly #worker: Worker;

  /** `at`: where in the file the line with the beat begins. */
  constructor(file: string, at: number) {
    this.#file = file;
    this.#at = at;
    const workerData = { file, at, every: BEAT_EVERY_MS, shared: this.#last.buffer };
    this.#worker = new Worker(BEATING, { eval: true, execArgv: [], workerData });
    this.#worker.unref();
    // Without the thread every write looks for itself.
    this.#worker.on('error', () => undefined);
  }

  /** Whether the last sign of life is so young that nobody else can write yet. */
  get isFresh(): boolean {
    const [machine = 0n, wall = 0n] = [Atomics.load(this.#last, 0), Atomics.load(this.#last, 1)];
    const slept = Math.abs(Date.now() - Number(wall));
    return machineMs() - Number(machine) < SURE_MS && slept < SURE_MS;
  }

  /** Gives a sign of life now. Throws what the file system says, ENOENT when the file was taken away. */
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
