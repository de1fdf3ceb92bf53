import type { NodeId } from '../../sim/operation.ts';
import type { ClientBody } from './api.ts';
import { accept, type End, type Frame } from './connection.ts';

/** The connection of a client to the one server that it uses now. */
export type Link = {
  readonly server: NodeId;
  readonly end: End<ClientBody>;
  /** `calling`: nobody has answered yet; `connecting`: the server has, and there is no session yet. */
  phase: 'calling' | 'connecting' | 'connected';
  /** Requests that were sent and not answered. */
  unanswered: number[];
  /** Pings since the server was last heard. */
  pings: number;
};

export type ClientTimer = 'zk-connect' | 'zk-ping' | 'zk-silence';

export type ClientOutput =
  | {
      readonly kind: 'request';
      readonly to: NodeId;
      readonly id: number;
      readonly request: Frame<ClientBody>;
    }
  | { readonly kind: 'set-timer'; readonly timer: ClientTimer; readonly after: number }
  | { readonly kind: 'cancel-timer'; readonly timer: ClientTimer };

/** The client whose connection it is. */
type Caller = {
  readonly state: { readonly granted: number; readonly servers: readonly NodeId[] };
  readonly outputs: ClientOutput[];
};

/**
 * In place of TCP's retransmission: how soon a request that a link may have lost is asked about, with pauses that double
 * as its do; and how soon a server is called again that has not answered (its first attempts are a second apart).
 */
const UNANSWERED_PING = 840;
export const CALL_AGAIN = 1000;

/** How long a server may be silent: ClientCnxn's connectTimeout, and its readTimeout once there is a session. */
export function timeoutOf({ granted, servers }: Caller['state'], { phase }: Link): number {
  return phase === 'connected' ? Math.floor((2 * granted) / 3) : Math.floor(granted / servers.length);
}

/** Says again all that a server has not answered yet, and does so once more after a while. */
export function callAgain(step: Caller, { server, end }: Link): void {
  const { connection } = end;
  const { answers } = accept(end, { kind: 'resend', connection, received: 0 });
  for (const frame of answers) sendFrame(step, server, frame, connection);
  step.outputs.push({ kind: 'set-timer', timer: 'zk-ping', after: CALL_AGAIN });
}

/** A quiet client pings at half of its read timeout, less a second; never later than after ten. */
export function schedulePing(step: Caller, link: Link): void {
  const quiet = Math.floor(step.state.granted / 3);
  const idle = Math.min(quiet > 2000 ? quiet - 1000 : quiet, 10_000);
  const after = link.unanswered.length > 0 ? UNANSWERED_PING * 2 ** Math.max(0, link.pings - 1) : idle;
  step.outputs.push({ kind: 'set-timer', timer: 'zk-ping', after });
}

export function sendFrame(step: Caller, to: NodeId, request: Frame<ClientBody>, id: number): void {
  step.outputs.push({ kind: 'request', to, id, request });
}
