import { superviseTest, type StartWorker, type TestOptions } from '#server/sandbox/supervise-test.ts';
import type { WorkerMessage } from '#server/sandbox/worker-protocol.ts';
import type { Report, TestRequest } from '#shared/challenges/report.ts';

const startWorker: StartWorker = (listener) => {
  const worker = new Worker(new URL('../../../../server/sandbox/browser-worker.ts', import.meta.url), {
    type: 'module',
  });
  worker.onmessage = ({ data }: MessageEvent<WorkerMessage>) => listener(data);
  worker.onerror = () => listener({ kind: 'error', message: 'its worker did not load' });
  return worker;
};

/** Tests a program in a new Web Worker. Rejects if the test is aborted or the worker fails. */
export function testInWorker(request: TestRequest, options: TestOptions): Promise<Report> {
  return superviseTest(startWorker, request, options);
}
