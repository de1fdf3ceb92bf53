import type { Progress, Report, TestRequest } from '#shared/challenges/report.ts';
import type { WorkerMessage } from './worker-protocol.ts';

/** A slow built-in function cannot be interrupted, so a worker that is silent for this long is ended. */
const SILENCE_MAX_SECONDS = 5;
const DURATION_MAX_SECONDS = 180;

export interface TestWorker {
  postMessage(request: TestRequest): void;
  terminate(): unknown;
}

/** Starts a worker, and passes its messages to the listener. A worker that fails gives an `error` message. */
export type StartWorker = (listener: (message: WorkerMessage) => void) => TestWorker;

export type TestOptions = {
  readonly onProgress?: (progress: Progress) => void;
  readonly signal?: AbortSignal;
};

/**
 * Tests a program in a worker of its own, so that no test affects the next. Whatever the program does, the result is a
 * report. Rejects only if the test is aborted or the worker itself fails.
 */
export function superviseTest(
  startWorker: StartWorker,
  request: TestRequest,
  { onProgress, signal }: TestOptions = {},
): Promise<Report> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    let progress: Progress | null = null;
    let isOver = false;
    // Ticks are counted instead of reading a clock, so that a laptop's sleep is not taken for a hang.
    let [seconds, silentSeconds] = [0, 0];

    const end = (result: Report | Error): void => {
      isOver = true;
      clearInterval(watchdog);
      signal?.removeEventListener('abort', abort);
      worker.terminate();
      if (result instanceof Error) reject(result);
      else resolve(result);
    };
    const abort = (): void => end(new DOMException('The test was aborted.', 'AbortError'));
    const giveUp = (verdict: Report['verdict'], summary: string): void =>
      end({
        challenge: request.challenge,
        verdict,
        summary,
        line: null,
        runs: progress?.runs ?? 0,
        examples: [],
      });

    const worker = startWorker((message) => {
      if (isOver) return;
      if (message.kind === 'report') return end(message.report);
      if (message.kind === 'error') return end(new Error(`The test could not run: ${message.message}`));
      [progress, silentSeconds] = [message.progress, 0];
      onProgress?.(progress);
    });
    const watchdog = setInterval(() => {
      // Until the first message, the worker is loading and the program has not begun.
      if (progress !== null && ++silentSeconds > SILENCE_MAX_SECONDS) {
        giveUp(
          'crashed',
          `The program spent more than ${SILENCE_MAX_SECONDS} seconds on one message or timer; look for an endless loop or a huge array or string.`,
        );
      } else if (++seconds >= DURATION_MAX_SECONDS) {
        giveUp(
          'undecided',
          `The test was stopped after ${DURATION_MAX_SECONDS} seconds without finding a failure.`,
        );
      }
    }, 1000);
    signal?.addEventListener('abort', abort);
    worker.postMessage(request);
  });
}
