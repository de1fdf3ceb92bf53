import { sendHeartbeat } from './heartbeat.ts';
import { append, compare, knownPlace, lastOf } from './oplog.ts';
import { cancelTimer, setTimer } from '../common/step-context.ts';
import { mark, type StepContext } from './step-context.ts';
import { leaveSource } from './sync-source.ts';

/** periodicNoopIntervalSecs: a primary that has written nothing for so long writes a no-op, so that members know who is behind. */
const NOOP_MS = 10_000;

/**
 * A new primary first fetches what a member has that it lacks. No majority needs to have that, so nothing
 * would be wrong without; but the fewer writes are rolled back the better. It waits for a heartbeat of every member, be it
 * answered or failed: one that is cut off, a primary say, costs up to ten seconds
 * (TopologyCoordinator::latestKnownOpTimeSinceHeartbeatRestart).
 */
export function startCatchUp(ctx: StepContext): void {
  const { state } = ctx;
  const limit = state.knobs.catchUpTimeoutMillis;
  if (limit >= 0) setTimer(ctx, 'catch-up', limit);
  for (const other of state.others) {
    const peer = state.peers[other];
    if (peer === undefined) continue;
    peer.silence = 0;
    peer.updated = false;
    sendHeartbeat(ctx, other);
  }
}

/** Ends the catch-up once all that can be heard have said how far they are, and this primary is as far. */
export function checkCatchUp(ctx: StepContext): void {
  const { state } = ctx;
  if (state.role !== 'primary' || state.writable) return;
  const isDone = state.others.every((other) => {
    const peer = state.peers[other];
    if (peer?.updated === false) return false;
    return peer?.up !== true || compare(knownPlace(state, other), lastOf(state)) <= 0;
  });
  if (isDone) takeWrites(ctx);
}

/** Enough: its time is up, or what the others have does not fit its own oplog. */
export function endCatchUp(ctx: StepContext): void {
  if (ctx.state.role === 'primary' && !ctx.state.writable) takeWrites(ctx);
}

/** The no-op of a primary that has written nothing since it looked last (noop_writer.cpp). */
export function onNoopTimer(ctx: StepContext): void {
  const { state } = ctx;
  if (!state.writable) return;
  if (state.log.length === state.lastSeen) append(ctx, null, null);
  state.lastSeen = state.log.length;
  setTimer(ctx, 'noop', NOOP_MS);
}

/** The first entry of its term says that the primary is new. */
function takeWrites(ctx: StepContext): void {
  const { state } = ctx;
  leaveSource(ctx);
  cancelTimer(ctx, 'catch-up');
  state.writable = true;
  mark(ctx, 'role', `${state.self} takes writes in term ${state.term}`);
  state.lastSeen = state.log.length;
  onNoopTimer(ctx);
  // Its term makes a new configuration, and a new one begins all heartbeats anew.
  for (const other of state.others) sendHeartbeat(ctx, other);
}
