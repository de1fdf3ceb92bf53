import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

/** Receives progress from 0 to 1. Cheap enough to call often. */
export type ProgressListener = (share: number) => void;

export interface Progress {
  readonly onProgress: ProgressListener;
  /** Takes the line away again. */
  end(): Promise<void>;
}

const SILENT: Progress = { onProgress: () => undefined, end: () => Promise.resolve() };

/**
 * The work keeps the program's only thread busy, so another one writes. A script as text: it is the same in the source
 * and in the build, which have different files.
 */
const WRITER = `
const { workerData: { name, cells } } = require('node:worker_threads');
const { writeSync } = require('node:fs');
const start = Date.now();
let isShown = false;
while (Atomics.wait(cells, 0, 0, isShown ? 500 : 2000) === 'timed-out') {
  const seconds = Math.round((Date.now() - start) / 1000);
  const percent = Math.floor(Atomics.load(cells, 1) / 10);
  writeSync(2, '\\r\\x1b[K' + name + ': ' + (percent > 0 ? percent + ' %, ' : '') + seconds + ' s');
  isShown = true;
}
if (isShown) writeSync(2, '\\r\\x1b[K');
`;

/** Shows on standard error how far some work is when it takes more than two seconds and a person is looking. */
export function showProgress(name: string): Progress {
  if (!process.stderr.isTTY) return SILENT;
  // Whether the work is over, and how much of it is done, in thousandths.
  const cells = new Int32Array(new SharedArrayBuffer(8));
  const writer = new Worker(WRITER, { eval: true, execArgv: [], workerData: { name, cells } });
  const gone = once(writer, 'exit');
  return {
    onProgress: (share) => void Atomics.store(cells, 1, Math.floor(share * 1000)),
    async end() {
      Atomics.store(cells, 0, 1);
      Atomics.notify(cells, 0);
      await gone;
    },
  };
}
