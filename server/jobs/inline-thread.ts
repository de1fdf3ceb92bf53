import { runJob } from './run-job.ts';
import type { StartThread } from './thread.ts';

/**
 * Runs jobs on the calling thread, for a browser that cannot start another and for a server on a virtual clock. Work
 * budgets apply, but a job cannot be interrupted.
 */
export const startInlineThread: StartThread = (onEvent) => {
  const memory = {};
  return { run: (request) => void runJob(request, memory, onEvent), stop: () => undefined };
};
