import { keysOf } from '../../base/table.ts';
import type { Outcome } from '../../sim/operation.ts';
import type { StepEnvironment } from '../../sim/protocol.ts';
import { nextPause } from './driver-tcp.ts';
import type { DriverOutputs, MongoDriverState, OpenOperation } from './driver-types.ts';
import { CONNECT_TIMEOUT_MS, hurry, selectServer } from './topology.ts';

/** maxAdaptiveRetries of the Node.js driver: how often a connection that failed is tried again. */
const ADAPTIVE_RETRIES = 2;

/** Retries an operation if allowed: a read always, a write if it has a transaction number. */
export function retry(
  state: MongoDriverState,
  open: OpenOperation,
  error: string,
  env: StepEnvironment,
): DriverOutputs {
  const mayRetry = open.session === null ? open.command.kind === 'find' : state.knobs.retryWrites;
  if (!mayRetry || open.attempts > 1) return fail(state, open, error);
  open.server = null;
  open.request = 0;
  return [{ kind: 'cancel-timer', timer: `resend-${open.operation.id}` }, ...waitForServer(state, open, env)];
}

export function waitForServer(
  state: MongoDriverState,
  open: OpenOperation,
  env: StepEnvironment,
): DriverOutputs {
  const asked = serve(state, open, env);
  if (asked.length > 0) return asked;
  const after = state.knobs.serverSelectionTimeoutMS;
  return [{ kind: 'set-timer', timer: `select-${open.operation.id}`, after }, ...hurry(state)];
}

export function serveWaiting(state: MongoDriverState, env: StepEnvironment): DriverOutputs {
  return openOf(state)
    .filter(({ server }) => server === null)
    .flatMap((open) => serve(state, open, env));
}

/** Sends an operation to a server that suits it; nothing, while none is known. */
function serve(state: MongoDriverState, open: OpenOperation, { random }: StepEnvironment): DriverOutputs {
  const server = selectServer(state, open.preference, random);
  if (server === null) return [];
  const busy = openOf(state).filter((other) => other.server === server).length;
  open.server = server;
  open.opens = busy >= (state.servers[server]?.connections ?? 0);
  open.request = ++state.requests;
  open.attempts++;
  open.silence = 0;
  return [{ kind: 'cancel-timer', timer: `select-${open.operation.id}` }, ...send(state, open)];
}

/**
 * No answer yet: it or the request may have been lost. A connection that does not come about is given up, and tried again
 * as long as the server is not known to be gone.
 */
export function resend(state: MongoDriverState, open: OpenOperation, env: StepEnvironment): DriverOutputs {
  open.silence += pauseOf(open);
  // If only the answer was lost, an error that comes now says nothing of the first copy.
  open.doubtful = true;
  if (!open.opens || open.silence < CONNECT_TIMEOUT_MS) return send(state, open);
  if (open.attempts > ADAPTIVE_RETRIES) return fail(state, open, selectionError(state));
  open.server = null;
  open.request = 0;
  return waitForServer(state, open, env);
}

/** The words of the driver when no server suits an operation: the first error of a monitor, if there is one. */
export function selectionError({ servers, knobs }: MongoDriverState): string {
  const errors = keysOf(servers).flatMap((node) => servers[node]?.error ?? []);
  return errors[0] ?? `Server selection timed out after ${knobs.serverSelectionTimeoutMS} ms`;
}

/** Between driver and member of one machine nothing is lost. */
function send(state: MongoDriverState, open: OpenOperation): DriverOutputs {
  const { server, request: id, command: request, operation } = open;
  if (server === null) return [];
  const sent: DriverOutputs = [{ kind: 'request', to: server, id, request }];
  return server === state.self
    ? sent
    : [...sent, { kind: 'set-timer', timer: `resend-${operation.id}`, after: pauseOf(open) }];
}

/** How long until it is sent again, or its connection is given up. */
function pauseOf({ silence, opens }: OpenOperation): number {
  const pause = nextPause(silence, opens);
  return opens ? Math.min(pause, CONNECT_TIMEOUT_MS - silence) : pause;
}

/** A read changes nothing, so it has certainly failed; a write only if no attempt can have been carried out. */
export function fail(state: MongoDriverState, open: OpenOperation, error: string): DriverOutputs {
  const isDoubtful = open.doubtful && open.command.kind !== 'find';
  return finish(state, open, { class: isDoubtful ? 'info' : 'fail', error });
}

export function finish(state: MongoDriverState, open: OpenOperation, outcome: Outcome): DriverOutputs {
  const { id } = open.operation;
  delete state.open[id];
  return [
    { kind: 'cancel-timer', timer: `select-${id}` },
    { kind: 'cancel-timer', timer: `resend-${id}` },
    { kind: 'finish', id, outcome },
  ];
}

export function openOf({ open }: MongoDriverState): OpenOperation[] {
  return keysOf(open).flatMap((id) => open[id] ?? []);
}
