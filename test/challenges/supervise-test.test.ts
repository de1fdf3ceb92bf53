import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { superviseTest, type TestOptions } from '#server/sandbox/supervise-test.ts';
import type { WorkerMessage } from '#server/sandbox/worker-protocol.ts';

const PROGRESS: WorkerMessage = { kind: 'progress', progress: { phase: 'searching', runs: 3, share: 0.01 } };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function supervise(options: TestOptions = {}) {
  const worker = { postMessage: vi.fn(), terminate: vi.fn(), send: (_: WorkerMessage): void => undefined };
  const result = superviseTest(
    (send) => Object.assign(worker, { send }),
    { challenge: 'set', source: '' },
    options,
  );
  return { worker, result };
}

test('a worker may load slowly, but is ended after five silent seconds', async () => {
  const onProgress = vi.fn();
  const { worker, result } = supervise({ onProgress });
  vi.advanceTimersByTime(30_000);
  worker.send(PROGRESS);
  vi.advanceTimersByTime(5000);
  expect(worker.terminate).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1000);
  expect(await result).toMatchObject({ verdict: 'crashed', runs: 3 });
  expect([worker.terminate.mock.calls.length, onProgress.mock.calls.length, vi.getTimerCount()]).toEqual([
    1, 1, 0,
  ]);
});

test('a test that goes on for three minutes is undecided', async () => {
  const { worker, result } = supervise();
  for (let second = 0; second < 180; second++) {
    worker.send(PROGRESS);
    vi.advanceTimersByTime(1000);
  }
  expect(await result).toMatchObject({ verdict: 'undecided' });
});

test('aborting ends the worker', async () => {
  const controller = new AbortController();
  const { worker, result } = supervise({ signal: controller.signal });
  controller.abort();
  await expect(result).rejects.toMatchObject({ name: 'AbortError' });
  expect(worker.terminate).toHaveBeenCalledOnce();
});

test("a worker's own failure is not blamed on the program", async () => {
  const { worker, result } = supervise();
  worker.send({ kind: 'error', message: 'WebAssembly is disabled' });
  await expect(result).rejects.toThrow('WebAssembly is disabled');
});
