import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { sendWithRetry } from '#client/src/net/send-with-retry.ts';
import { SyncState } from '#client/src/net/sync-state.svelte.ts';
import { FakeConnection } from './student-support.ts';

const OK = { ok: true } as const;
const failure = (code: string) => ({ ok: false, code });
const never = () => false;

/** A `send` that gives these replies in turn, and then succeeds. */
function failingWith(...codes: readonly string[]) {
  const replies = codes.map(failure);
  return vi.fn().mockImplementation(() => Promise.resolve(replies.shift() ?? OK));
}

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

test.each([
  [{}, 1000],
  [{ delayMs: 3000 }, 3000],
])('with %j, retries every %i ms until the request is accepted', async (options, delayMs) => {
  const send = failingWith('no-answer', 'too-fast');
  const onRetry = vi.fn();
  const result = sendWithRetry(send, { ...options, shouldGiveUp: never, onRetry });
  await vi.advanceTimersByTimeAsync(delayMs - 1);
  expect(send).toHaveBeenCalledOnce();
  await vi.advanceTimersByTimeAsync(delayMs + 1);
  expect(send).toHaveBeenCalledTimes(3);
  expect(await result).toEqual(OK);
  expect(onRetry).toHaveBeenCalledTimes(2);
  expect(vi.getTimerCount()).toBe(0);
});

test('returns a final failure without waiting', async () => {
  const onRetry = vi.fn();
  const result = sendWithRetry(failingWith('refused'), { shouldGiveUp: () => true, onRetry });
  await vi.advanceTimersByTimeAsync(0);
  expect(onRetry).not.toHaveBeenCalled();
  expect(await result).toEqual(failure('refused'));
});

test('sends nothing more if the caller gives up during the delay', async () => {
  const send = failingWith('no-answer');
  let isObsolete = false;
  const result = sendWithRetry(send, { shouldGiveUp: () => isObsolete });
  await vi.advanceTimersByTimeAsync(500);
  isObsolete = true;
  await vi.advanceTimersByTimeAsync(500);
  expect(await result).toEqual(failure('no-answer'));
  expect(send).toHaveBeenCalledOnce();
});

test('after a reconnection, waits for the server’s state and then retries at once', async () => {
  const connection = new FakeConnection();
  const send = failingWith('no-answer');
  void sendWithRetry(send, { shouldGiveUp: never, sync: new SyncState(connection, 'question') });
  connection.become({ kind: 'lost', because: null });
  connection.become({ kind: 'online' });
  await vi.advanceTimersByTimeAsync(2500);
  expect(send).toHaveBeenCalledOnce();
  connection.say('question', { question: null });
  await vi.advanceTimersByTimeAsync(0);
  expect(send).toHaveBeenCalledTimes(2);
});

test('ordinary updates from the server do not speed up the retries', async () => {
  const connection = new FakeConnection();
  const send = failingWith('too-fast');
  void sendWithRetry(send, { shouldGiveUp: never, sync: new SyncState(connection, 'question') });
  await vi.advanceTimersByTimeAsync(0);
  connection.say('question', { question: null });
  await vi.advanceTimersByTimeAsync(999);
  expect(send).toHaveBeenCalledOnce();
});

test.each([
  [['offline'], false, 'offline'],
  [['offline'], true, 'no-answer'],
  [['no-answer', 'offline'], false, 'no-answer'],
  [['no-answer', 'too-fast'], false, 'no-answer'],
  [['no-answer', 'refused'], false, 'refused'],
])('%j with isResend %s is reported as %s', async (codes, isResend, reported) => {
  const send = failingWith(...codes);
  const result = sendWithRetry(send, {
    isResend,
    shouldGiveUp: () => send.mock.calls.length === codes.length,
  });
  await vi.runAllTimersAsync();
  expect(await result).toEqual(failure(reported));
});
