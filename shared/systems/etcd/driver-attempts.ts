import { below } from '../../base/random.ts';
import { keysOf } from '../../base/table.ts';
import type { DriverOutput } from '../../sim/driver.ts';
import type { Outcome } from '../../sim/operation.ts';
import type { EtcdDriver, EtcdDriverState, OpenOperation } from './driver-types.ts';
import { endSession } from './locks.ts';
import type { Reply, Request } from './messages.ts';

/** clientv3's defaultUnaryMaxRetries, and its 25 ms of backoff with a tenth of jitter. */
const ATTEMPTS_MAX = 100;
const BACKOFF_MS = 25;

/** gRPC's first and longest pause between attempts to connect (backoff.DefaultConfig). Milliseconds. */
const DIAL_PAUSE = 1000;
const DIAL_PAUSE_MAX = 120_000;

/** Requests that change nothing. */
const HARMLESS: readonly Request['kind'][] = ['range', 'watch', 'watch-lock', 'status'];

/** The end of a call whose connection broke. */
export const END_OF_FILE = 'rpc error: code = Unavailable desc = error reading from server: EOF';

type Output = DriverOutput<EtcdDriver>;

/** Asks the own member, or `to`. */
export function ask(state: EtcdDriverState, open: OpenOperation, request: Request, to = state.self): Output {
  open.asked = request;
  open.request = ++state.requests;
  open.attempts++;
  open.harmless = HARMLESS.includes(request.kind);
  const metadata = open.operation.options?.['requireLeader'] === true ? { requireLeader: true as const } : {};
  return { kind: 'request', to, id: open.request, request: { ...request, until: open.until, ...metadata } };
}

export function onError(
  state: EtcdDriverState,
  open: OpenOperation,
  { code, error }: Pick<Reply & { kind: 'error' }, 'code' | 'error'>,
  random: number,
): Output[] {
  switch (code) {
    case 'failed-precondition':
      return finish(state, open, { class: 'fail', error });
    case 'refused':
      return [dialAgain(open, random)];
    // A change that the server withdrew before proposing it is asked again, until the client's own deadline.
    case 'deadline-exceeded':
      break;
    case 'unavailable':
      if (!open.harmless) return finish(state, open, { class: 'info', error });
  }
  if (open.attempts >= ATTEMPTS_MAX) return finish(state, open, { class: 'fail', error });
  return [retryAfter(open, BACKOFF_MS - 2 + below(random, 5))];
}

/**
 * The own member's process is gone. A call that was under way there has lost its connection; one that finds nobody waits
 * until somebody listens again, or for its deadline (options.go, defaultWaitForReady).
 */
export function onDisconnected(
  state: EtcdDriverState,
  refused: number | undefined,
  random: number,
): Output[] {
  return keysOf(state.open).flatMap((id) => {
    const open = state.open[id];
    // A handover is asked of the leader, wherever that is.
    if (open === undefined || open.request === 0 || open.asked?.kind === 'move-leader') return [];
    if (refused === undefined) {
      return onError(state, open, { code: 'unavailable', error: END_OF_FILE }, random);
    }
    return open.request === refused ? [dialAgain(open, random)] : [];
  });
}

/** The connection is tried again. Nothing was sent, so this does not count among the attempts of the call. */
function dialAgain(open: OpenOperation, random: number): Output {
  const dials = open.dials ?? 0;
  open.dials = dials + 1;
  open.attempts--;
  open.harmless = true;
  let pause = DIAL_PAUSE;
  for (let i = 0; i < dials; i++) pause = Math.min(Math.floor((pause * 8) / 5), DIAL_PAUSE_MAX);
  // Each is 1.6 times the last, and a fifth more or less.
  const fifth = dials === 0 ? 0 : Math.floor(pause / 5);
  return retryAfter(open, pause - fifth + below(random, 2 * fifth + 1));
}

function retryAfter(open: OpenOperation, after: number): Output {
  open.request = 0;
  return { kind: 'set-timer', timer: `retry-${open.operation.id}`, after };
}

export function finish(state: EtcdDriverState, open: OpenOperation, outcome: Outcome): Output[] {
  const { id, kind } = open.operation;
  delete state.open[id];
  // A lock that was not had is not kept alive.
  const ended = kind === 'lock' && outcome.class !== 'ok' ? endSession(state, id) : [];
  return [
    ...ended,
    { kind: 'cancel-timer', timer: `deadline-${id}` },
    { kind: 'cancel-timer', timer: `retry-${id}` },
    { kind: 'finish', id, outcome },
  ];
}
