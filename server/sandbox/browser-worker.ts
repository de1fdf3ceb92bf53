import '#shared/base/array-copies.ts';
import type { TestRequest } from '#shared/challenges/report.ts';
import { serveTest } from './serve-test.ts';
import type { WorkerMessage } from './worker-protocol.ts';

/* The entry point of a Web Worker that runs one test. Its response's content security policy needs 'wasm-unsafe-eval'. */

type WorkerScope = {
  onmessage: (event: { readonly data: TestRequest }) => void;
  postMessage(message: WorkerMessage): void;
};

const scope = globalThis as unknown as WorkerScope;
scope.onmessage = ({ data }) => void serveTest(data, (message) => scope.postMessage(message));
