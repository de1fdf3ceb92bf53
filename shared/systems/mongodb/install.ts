import type { NodeId } from '../../sim/operation.ts';
import { comparePlaces, placeOf, type ReplicaSet } from './config.ts';
import { resetElectionTimer } from './election-timer.ts';
import { beginInitialSync, closeCursors } from './fetch.ts';
import { askForNews } from './heartbeat.ts';
import { createPeer } from './state.ts';
import { cancelTimer, save } from '../common/turn.ts';
import { mark, type Turn } from './turn.ts';
import { leaveSource } from './sync-source.ts';

/** Takes over a configuration that somebody has sent, if it is newer than this member's own. A primary makes its own. */
export function installNewer(turn: Turn, set: ReplicaSet): void {
  if (turn.state.role === 'primary') return;
  if (comparePlaces(placeOf({ ...turn.state, set }), placeOf(turn.state)) > 0) install(turn, set);
}

/** Makes a configuration this member's own: who is in it, and what that makes of this member. */
export function install(turn: Turn, set: ReplicaSet): void {
  const { state } = turn;
  const before = state.set;
  state.set = set;
  save(turn);
  turn.moved = true;
  const isMember = set.members.includes(state.self);
  const others = isMember ? set.members.filter((member) => member !== state.self) : [];
  for (const gone of state.others.filter((other) => !others.includes(other))) forget(turn, gone);
  for (const added of others.filter((other) => !state.others.includes(other)))
    state.peers[added] = createPeer();
  state.others = others;
  if (
    state.role === 'primary' &&
    before.members.length + before.voters.length !== set.members.length + set.voters.length
  ) {
    const what = `the members are ${set.members.join(', ')}; of ${set.voters.length} votes ${set.majority} win`;
    mark(turn, 'members', what);
  }
  if (!isMember) leave(turn);
  else if (state.role === 'removed') enter(turn);
  else if (state.role !== 'primary') resetElectionTimer(turn);
  // Heartbeats begin anew: a primary spreads it with them, and whoever has got it says so.
  for (const other of others) askForNews(turn, other);
}

function forget(turn: Turn, node: NodeId): void {
  const { state } = turn;
  if (state.source === node) leaveSource(turn);
  if (state.primary === node) state.primary = null;
  delete state.peers[node];
  delete state.awaiting[node];
  delete state.avoided[node];
  cancelTimer(turn, `heartbeat-${node}`);
  cancelTimer(turn, `await-${node}`);
}

/** Not in the configuration any more: REMOVED. The data that it holds stays on its disk. */
function leave(turn: Turn): void {
  const { state } = turn;
  if (state.role === 'removed') return;
  closeCursors(turn);
  leaveSource(turn);
  cancelTimer(turn, 'election');
  cancelTimer(turn, 'takeover');
  Object.assign(state, { role: 'removed', primary: null, campaign: null, takeover: false } as const);
  mark(turn, 'members', `${state.self} is REMOVED: the configuration has no place for it`);
}

/** A new member copies everything first; one that was here before goes on with what it has. */
function enter(turn: Turn): void {
  const { state } = turn;
  state.role = state.log.length === 0 ? 'startup' : 'secondary';
  if (state.role === 'startup') beginInitialSync(turn);
  const doing = state.role === 'startup' ? 'in STARTUP2 and copies everything' : 'SECONDARY again';
  mark(turn, 'members', `${state.self} is in the configuration: it is ${doing}`);
  resetElectionTimer(turn);
}
