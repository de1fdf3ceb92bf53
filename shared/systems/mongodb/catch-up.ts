// What a MongoDB primary does after its election: it catches up with the other members, starts accepting writes, and
// from then on writes a periodic no-op while it is idle.

import { sendHeartbeat } from './heartbeat.ts';
import { append, compareOpTimes, knownOpTime, lastOpTime } from './oplog.ts';
import { cancelTimer, setTimer } from '../common/step-context.ts';
import { logEvent, type StepContext } from './step-context.ts';
import { clearSource } from './sync-source.ts';

/** periodicNoopIntervalSecs: an idle primary writes a no-op this often, so that members can tell who is lagging. */
const NOOP_MS = 10_000;

/**
 * Primary catch-up: before it accepts writes, a new primary fetches any entries that other members have and it lacks
 * (fetch.ts). This is not needed for safety, since no majority has them, but it reduces rollbacks. checkCatchUp waits
 * until a heartbeat to every member has succeeded or failed, so an unreachable member, such as the old primary, costs
 * up to ten seconds (TopologyCoordinator::latestKnownOpTimeSinceHeartbeatRestart).
 */
export function startCatchUp(ctx: StepContext): void {
  const { state } = ctx;
  const limit = state.knobs.catchUpTimeoutMillis;
  if (limit >= 0) setTimer(ctx, 'catch-up', limit);
  for (const other of state.others) {
    const peer = state.peers[other];
    if (peer === undefined) continue;
    // Restart the peer's liveness timeout. heartbeat.ts sets `updated` again when the heartbeat succeeds or fails.
    peer.silence = 0;
    peer.updated = false;
    sendHeartbeat(ctx, other);
  }
}

/** Ends catch-up once every heartbeat has succeeded or failed, and no reachable member is ahead of this primary. */
export function checkCatchUp(ctx: StepContext): void {
  const { state } = ctx;
  if (state.role !== 'primary' || state.writable) return;
  const isDone = state.others.every((other) => {
    const peer = state.peers[other];
    if (peer?.updated === false) return false;
    return peer?.up !== true || compareOpTimes(knownOpTime(state, other), lastOpTime(state)) <= 0;
  });
  if (isDone) startAcceptingWrites(ctx);
}

/** Aborts catch-up, because it timed out or the sync source's oplog has diverged. */
export function endCatchUp(ctx: StepContext): void {
  if (ctx.state.role === 'primary' && !ctx.state.writable) startAcceptingWrites(ctx);
}

/** Writes a no-op if the oplog still has the length (`lastSeen`) that it had at the last check (noop_writer.cpp). */
export function onNoopTimer(ctx: StepContext): void {
  const { state } = ctx;
  if (!state.writable) return;
  if (state.log.length === state.lastSeen) append(ctx, null, null);
  state.lastSeen = state.log.length;
  setTimer(ctx, 'noop', NOOP_MS);
}

/** Makes the primary writable, and writes the first entry of its term: a no-op. */
function startAcceptingWrites(ctx: StepContext): void {
  const { state } = ctx;
  clearSource(ctx);
  cancelTimer(ctx, 'catch-up');
  state.writable = true;
  logEvent(ctx, 'role', `${state.self} takes writes in term ${state.term}`);
  state.lastSeen = state.log.length;
  onNoopTimer(ctx);
  // Restart all heartbeats, as MongoDB does when it gives the configuration the new term (here, reconfig.ts does).
  for (const other of state.others) sendHeartbeat(ctx, other);
}
