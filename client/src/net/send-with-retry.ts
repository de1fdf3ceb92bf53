import type { ClientEventName, ClientPayload } from '#shared/wire/events.ts';
import type { Connection, RequestResult } from './connection.ts';
import type { SyncState } from './sync-state.svelte.ts';

const RETRY_DELAY_MS = 1000;

export type SendFailure = Extract<RequestResult<ClientEventName>, { ok: false }>;

type RetryOptions = {
  /** Checked after each failure, and again just before the next attempt. */
  readonly shouldGiveUp: (failure: SendFailure) => boolean;
  /** Nothing is sent while it is stale, and a waiting retry is sent as soon as it has caught up. */
  readonly sync?: SyncState;
  /** Called whenever a retry is scheduled. */
  readonly onRetry?: () => void;
  /** The server may already have received this request ID. */
  readonly isResend?: boolean;
  readonly delayMs?: number;
};

/**
 * Calls `send` until the server accepts the request or the caller gives up. `send` must use the same request ID every
 * time, so that the server applies the request once. After a lost acknowledgement, `offline` and `too-fast` are
 * reported as `no-answer`, because they do not show that the earlier attempt failed.
 */
export async function sendWithRetry<Success extends { readonly ok: true }>(
  send: () => Promise<Success | SendFailure>,
  { shouldGiveUp, sync, onRetry, isResend = false, delayMs = RETRY_DELAY_MS }: RetryOptions,
): Promise<Success | SendFailure> {
  let mayHaveArrived = isResend;
  for (;;) {
    const reply = sync?.isStale === true ? postponed(sync) : await send();
    if (reply.ok) return reply;
    mayHaveArrived ||= reply.code === 'no-answer';
    const isUnknown = mayHaveArrived && (reply.code === 'offline' || reply.code === 'too-fast');
    const failure: SendFailure = isUnknown ? { ok: false, code: 'no-answer' } : reply;
    if (shouldGiveUp(failure)) return failure;
    onRetry?.();
    await (sync?.nextResync(delayMs) ?? new Promise((resolve) => setTimeout(resolve, delayMs)));
    if (shouldGiveUp(failure)) return failure;
  }
}

/** Sends one event with `sendWithRetry`, and lets the connection keep it across a reload meanwhile. */
export function requestWithRetry<E extends ClientEventName>(
  connection: Pick<Connection, 'request' | 'keep'>,
  event: E,
  payload: ClientPayload<E>,
  options: RetryOptions,
): Promise<{ readonly ok: true } | SendFailure> {
  const delivery = sendWithRetry(() => connection.request<ClientEventName>(event, payload), options);
  connection.keep?.(event, payload, delivery);
  return delivery;
}

/** A page that is online again and only waits for the server's state is not offline: callers must keep trying. */
function postponed({ isOnline }: SyncState): SendFailure {
  return { ok: false, code: isOnline ? 'no-answer' : 'offline' };
}
