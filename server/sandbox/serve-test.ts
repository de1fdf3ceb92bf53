import type { Progress, TestRequest } from '#shared/challenges/report.ts';
import { testProgram } from '#shared/challenges/search.ts';
import { createSandbox } from './quickjs-sandbox.ts';
import type { WorkerMessage } from './worker-protocol.ts';

const PROGRESS_INTERVAL_MS = 100;

/** Runs one test inside a worker. It keeps the thread busy until it ends. */
export async function serveTest(request: TestRequest, post: (message: WorkerMessage) => void): Promise<void> {
  let progress: Progress = { phase: 'searching', runs: 0, share: 0 };
  let postedAt = -Infinity;
  const postProgress = (): void => {
    if (performance.now() - postedAt < PROGRESS_INTERVAL_MS) return;
    postedAt = performance.now();
    post({ kind: 'progress', progress });
  };
  try {
    const sandbox = await createSandbox(request.source, postProgress);
    post({ kind: 'report', report: testProgram(sandbox, request, (latest) => (progress = latest)) });
  } catch (error) {
    post({ kind: 'error', message: error instanceof Error ? error.message : String(error) });
  }
}
