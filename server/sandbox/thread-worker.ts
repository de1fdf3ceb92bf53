import { parentPort } from 'node:worker_threads';
import type { TestRequest } from '#shared/challenges/report.ts';
import { serveTest } from './serve-test.ts';

/* The entry point of a Node.js worker thread that runs one test. */

parentPort?.once('message', (request: TestRequest) => {
  void serveTest(request, (message) => parentPort?.postMessage(message));
});
