import { Worker } from 'node:worker_threads';
import { afterAll } from 'vitest';
import type { StartThread } from '#server/jobs/thread.ts';

/**
 * Real threads that one server leaves to the next, until the test file ends. They are for servers on Redis: a long
 * inline job would block the server until its leases expire, and a new thread takes seconds to start.
 */
export function reusedThreads(): StartThread {
  const idle: Worker[] = [];
  afterAll(() => Promise.all(idle.map((worker) => worker.terminate())));
  return (onEvent) => {
    const worker = idle.pop() ?? new Worker(new URL('reused-thread.mjs', import.meta.url), { execArgv: [] });
    let isBusy = false;
    const onMessage = (event) => {
      isBusy = event.kind === 'place';
      onEvent(event);
    };
    worker.on('message', onMessage);
    return {
      run(request) {
        isBusy = true;
        worker.postMessage(request);
      },
      stop() {
        worker.off('message', onMessage);
        if (isBusy) void worker.terminate();
        else idle.push(worker);
      },
    };
  };
}
