import { unreachable } from '../../base/assert.ts';
import type { NodeId } from '../../sim/operation.ts';
import { onBootstrapCheck, onBootstrapped } from './bootstrap.ts';
import { becomeFollower, isInLease, onTimeoutNow, onVoteReply, onVoteRequest } from './election.ts';
import { onHeartbeat } from './heartbeat.ts';
import { onRenew, onRenewed } from './leases.ts';
import { isGone, onBack, onGone } from './members.ts';
import { ownPeer } from './peer.ts';
import { onRefused } from './propose.ts';
import { onForwardedRead } from './reads.ts';
import { onAppend, onAppendReject, onAppendReply, onHeartbeatReply } from './replication.ts';
import { onPropose } from './server.ts';
import { send } from '../common/turn.ts';
import type { Turn } from './turn.ts';
import { noteContact } from './timeout.ts';
import type { RaftMessage, TermMessage } from './messages.ts';

/** Takes what another member sent. */
export function onMessage(turn: Turn, from: NodeId, message: RaftMessage): void {
  if (message.kind === 'bootstrapped') return onBootstrapped(turn);
  if (message.kind === 'bootstrap-check') return onBootstrapCheck(turn, from);
  if (turn.state.isBootstrapping === true) return;
  noteContact(turn, from);
  if (isGone(turn, from, message)) return;
  if (message.kind === 'propose') onPropose(turn, from, message);
  else if (message.kind === 'read-index') onForwardedRead(turn, message.member, message.id);
  else if (message.kind === 'renew') onRenew(turn, from, message);
  else if (message.kind === 'renewed') onRenewed(turn, message);
  else if (message.kind === 'refused') onRefused(turn, message);
  else if (message.kind === 'gone') onGone(turn, from, message.index);
  else if (message.kind === 'back') onBack(turn, from, message.index);
  else if (meetTerms(turn, from, message)) dispatch(turn, from, message);
}

/** Settles the terms of sender and receiver (Ongaro 2014 §3.3). False: the message has nothing more to say. */
function meetTerms(turn: Turn, from: NodeId, message: TermMessage): boolean {
  const { state } = turn;
  const { kind, term } = message;
  if (term > state.term) {
    if (kind === 'vote' || kind === 'pre-vote') {
      if (isInLease(state) && !('transfer' in message)) return false;
      if (kind === 'pre-vote') return true;
    }
    // A granted pre-vote speaks of a term that nobody has entered.
    if (kind === 'pre-vote-reply' && message.granted) return true;
    const isLeader = kind === 'append' || kind === 'heartbeat';
    becomeFollower(turn, term, isLeader ? from : null, `${from} is in term ${term}`);
    return true;
  }
  if (term === state.term) return true;
  if (kind === 'append' || kind === 'heartbeat') {
    // Voters in lease ignore this node's votes, so only this answer can tell the old leader of the newer
    // term. Without it a node that once raised its term alone could never rejoin.
    if (state.checkQuorum || state.preVote)
      send(turn, from, { kind: 'append-reply', term: state.term, index: 0 });
  } else if (kind === 'pre-vote') {
    send(turn, from, { kind: 'pre-vote-reply', term: state.term, granted: false });
  }
  return false;
}

/** A message of this node's own term, or about a pre-vote. */
function dispatch(turn: Turn, from: NodeId, message: TermMessage): void {
  const { state } = turn;
  switch (message.kind) {
    case 'pre-vote':
    case 'vote':
      onVoteRequest(turn, from, message);
      return;
    case 'pre-vote-reply':
    case 'vote-reply':
      onVoteReply(turn, from, message);
      return;
    case 'timeout-now':
      onTimeoutNow(turn);
      return;
    case 'append':
      if (hearLeader(turn, from)) onAppend(turn, from, message);
      return;
    case 'heartbeat':
      if (hearLeader(turn, from)) onHeartbeat(turn, from, message);
      return;
    case 'read-index-reply':
      if (state.role === 'follower') state.confirmed.push({ id: message.id, index: message.index });
      return;
    case 'append-reply':
    case 'append-reject':
    case 'heartbeat-reply': {
      const peer = state.role === 'leader' ? ownPeer(state, from) : undefined;
      if (peer === undefined) return;
      if (message.kind === 'append-reply') onAppendReply(turn, from, peer, message.index);
      else if (message.kind === 'append-reject') onAppendReject(turn, from, peer, message);
      else onHeartbeatReply(turn, from, peer, message.context);
      return;
    }
    default:
      unreachable(message);
  }
}

/** False for a leader: two of one term are possible once a disk was lost, and etcd's ignore each other. */
function hearLeader(turn: Turn, from: NodeId): boolean {
  const { state } = turn;
  switch (state.role) {
    case 'leader':
      return false;
    case 'follower':
      state.elapsed = 0;
      state.leader = from;
      return true;
    case 'pre-candidate':
    case 'candidate':
      becomeFollower(turn, state.term, from, `${from} leads term ${state.term}`);
      return true;
    default:
      return unreachable(state.role);
  }
}
