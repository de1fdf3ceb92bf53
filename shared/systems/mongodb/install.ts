import type { NodeId } from '../../sim/operation.ts';
import { comparePlaces, placeOf, type ReplicaSet } from './config.ts';
import { resetElectionTimer } from './election-timer.ts';
import { startInitialSync, closeCursors } from './fetch.ts';
import { sendHeartbeat } from './heartbeat.ts';
import { createPeer } from './state.ts';
import { cancelTimer, save } from '../common/step-context.ts';
import { mark, type StepContext } from './step-context.ts';
import { leaveSource } from './sync-source.ts';

/** Takes over a configuration that somebody has sent, if it is newer than this member's own. A primary makes its own. */
export function installNewer(ctx: StepContext, set: ReplicaSet): void {
  if (ctx.state.role === 'primary') return;
  if (comparePlaces(placeOf({ ...ctx.state, set }), placeOf(ctx.state)) > 0) install(ctx, set);
}

/** Makes a configuration this member's own: who is in it, and what that makes of this member. */
export function install(ctx: StepContext, set: ReplicaSet): void {
  const { state } = ctx;
  const before = state.set;
  state.set = set;
  save(ctx);
  ctx.moved = true;
  const isMember = set.members.includes(state.self);
  const others = isMember ? set.members.filter((member) => member !== state.self) : [];
  for (const gone of state.others.filter((other) => !others.includes(other))) forget(ctx, gone);
  for (const added of others.filter((other) => !state.others.includes(other)))
    state.peers[added] = createPeer();
  state.others = others;
  if (
    state.role === 'primary' &&
    before.members.length + before.voters.length !== set.members.length + set.voters.length
  ) {
    const what = `the members are ${set.members.join(', ')}; of ${set.voters.length} votes ${set.majority} win`;
    mark(ctx, 'members', what);
  }
  if (!isMember) leave(ctx);
  else if (state.role === 'removed') enter(ctx);
  else if (state.role !== 'primary') resetElectionTimer(ctx);
  // Heartbeats begin anew: a primary spreads it with them, and whoever has got it says so.
  for (const other of others) sendHeartbeat(ctx, other);
}

function forget(ctx: StepContext, node: NodeId): void {
  const { state } = ctx;
  if (state.source === node) leaveSource(ctx);
  if (state.primary === node) state.primary = null;
  delete state.peers[node];
  delete state.awaiting[node];
  delete state.avoided[node];
  cancelTimer(ctx, `heartbeat-${node}`);
  cancelTimer(ctx, `await-${node}`);
}

/** Not in the configuration any more: REMOVED. The data that it holds stays on its disk. */
function leave(ctx: StepContext): void {
  const { state } = ctx;
  if (state.role === 'removed') return;
  closeCursors(ctx);
  leaveSource(ctx);
  cancelTimer(ctx, 'election');
  cancelTimer(ctx, 'takeover');
  Object.assign(state, { role: 'removed', primary: null, campaign: null, takeover: false } as const);
  mark(ctx, 'members', `${state.self} is REMOVED: the configuration has no place for it`);
}

/** A new member copies everything first; one that was here before goes on with what it has. */
function enter(ctx: StepContext): void {
  const { state } = ctx;
  state.role = state.log.length === 0 ? 'startup' : 'secondary';
  if (state.role === 'startup') startInitialSync(ctx);
  const doing = state.role === 'startup' ? 'in STARTUP2 and copies everything' : 'SECONDARY again';
  mark(ctx, 'members', `${state.self} is in the configuration: it is ${doing}`);
  resetElectionTimer(ctx);
}
