import { unreachable } from '../../base/assert.ts';
import { freeze } from '../../base/json.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { Ambient, Input, Effects, Protocol } from '../../sim/protocol.ts';
import { checkCatchUp, endCatchUp, onNoopTimer } from './catch-up.ts';
import { recount } from './commit.ts';
import { priorityOf } from './config.ts';
import { connections } from './connections.ts';
import { onClosed, onDisconnected } from './closed-connections.ts';
import { describeMessage, describeState, view } from './describe.ts';
import {
  askForVote,
  considerTakeover,
  onElectionTimer,
  onRequestVotes,
  onTakeoverTimer,
  onVote,
} from './election.ts';
import { resetElectionTimer } from './election-timer.ts';
import {
  answerAwaiting,
  beginInitialSync,
  keepPulling,
  onAwaitTimer,
  onBatch,
  onFetch,
  onFetchTimer,
  onNoSource,
} from './fetch.ts';
import { askForNews, onHeartbeat, onHeartbeatReply, onHeartbeatTimer, onStranger } from './heartbeat.ts';
import { announce, onHello, onHelloTimer, standing } from './hello.ts';
import { installNewer } from './install.ts';
import type { Message } from './messages.ts';
import { onPositions, onReported, onReportTimer, reportPositions } from './positions.ts';
import { checkMajority, meetTerm } from './primary.ts';
import { checkReaders, onFind, onReadTimer } from './reads.ts';
import { advanceReconfig, onReconfig } from './reconfig.ts';
import type { Request } from './requests.ts';
import { onDiverged, Unrecoverable } from './rollback.ts';
import { init } from './state.ts';
import { giveUp, setTimer, take, type Handlers } from '../common/turn.ts';
import type { Turn } from './turn.ts';
import type { MemberState, MongoDb, MongoTimer } from './types.ts';
import { checkWaiters, onWaitTimer } from './write-concern.ts';
import { onWrite } from './writes.ts';

/** How long after its start the first member of a new set asks for votes: rs.initiate(), then rs.stepUp(). */
const INITIATE_MS = 500;

/**
 * A MongoDB replica set, protocol version 1 (src/mongo/db/repl/README.md of its source): Raft with a pulled log.
 * Secondaries tail the oplog of the primary or of each other; a primary applies a write before anybody else has
 * it. How much of that a client waits for is the client's choice, and that is the lesson: what was acknowledged
 * by the primary alone is rolled back when another primary has been elected meanwhile.
 */
export const replicaSet: Protocol<MongoDb> = {
  name: 'mongodb',
  channel: 'stream',
  connections: true,
  streams: connections,
  init,
  step,
  durable: ({ vote, log, commit, rollbackFiles, set }) => ({
    vote,
    log,
    commit,
    rollbackFiles,
    ...(set.place === undefined ? {} : { set }),
  }),
  freeze: ({ log }) => log.forEach(freeze),
  view,
  describeMessage,
  describeState,
};

const handlers: Handlers<MongoDb, Turn> = {
  start: onStart,
  message: onMessage,
  timer: onTimer,
  request: onRequest,
  disconnected: onDisconnected,
  closed: onClosed,
};

function step(state: MemberState, input: Input<MongoDb>, ambient: Ambient): Effects<MongoDb> {
  const turn: Turn = {
    now: ambient.now,
    random: ambient.random,
    state,
    outputs: [],
    saves: false,
    grown: false,
    moved: false,
  };
  if (state.role === 'outside') return turn;
  const before = standing(state);
  try {
    take(turn, input, handlers);
    advance(turn);
  } catch (error) {
    if (error instanceof Unrecoverable) return giveUp(turn, error.message);
    throw error;
  }
  announce(turn, before);
  return turn;
}

/** Draws the consequences of what the turn has changed, in the order in which one thing leads to the next. */
function advance(turn: Turn): void {
  const { state } = turn;
  checkMajority(turn);
  checkCatchUp(turn);
  considerTakeover(turn);
  if (turn.moved || turn.grown) recount(turn);
  keepPulling(turn);
  if (turn.moved) reportPositions(turn);
  if (turn.grown) {
    answerAwaiting(turn);
    checkReaders(turn);
  }
  if (state.role === 'primary' && (turn.moved || turn.grown)) checkWaiters(turn);
  advanceReconfig(turn);
}

/**
 * A set of one elects itself at once; others wait for news of a primary first. A new set has none to wait for:
 * there whoever made it asks to be elected as soon as it has heard the others.
 */
function onStart(turn: Turn): void {
  const { state } = turn;
  for (const other of state.others) askForNews(turn, other);
  if (state.role === 'removed') return;
  if (state.role === 'startup') beginInitialSync(turn);
  if (state.others.length === 0) onElectionTimer(turn);
  else resetElectionTimer(turn);
  if (isInitiator(state)) setTimer(turn, 'election', INITIATE_MS);
}

function isInitiator({ self, set, knobs, incarnation, others }: MemberState): boolean {
  const first = set.voters.find((voter) => priorityOf(set, knobs, voter) > 0);
  return incarnation === 1 && self === first && others.length > 0;
}

function onMessage(turn: Turn, from: NodeId, message: Message): void {
  if (turn.state.peers[from] === undefined) {
    const set = onStranger(turn, from, message);
    if (set !== null) installNewer(turn, set);
    return;
  }
  meetTerm(turn, from, message.term);
  switch (message.kind) {
    case 'heartbeat':
      onHeartbeat(turn, from, message);
      return;
    case 'heartbeat-reply':
      if (message.set !== undefined) installNewer(turn, message.set);
      if (turn.state.peers[from] === undefined) return;
      onHeartbeatReply(turn, from, message);
      return;
    case 'request-votes':
      onRequestVotes(turn, from, message);
      return;
    case 'vote':
      onVote(turn, from, message);
      return;
    case 'fetch':
      onFetch(turn, from, message);
      return;
    case 'batch':
      onBatch(turn, from, message);
      return;
    case 'no-source':
      onNoSource(turn, from);
      return;
    case 'diverged':
      onDiverged(turn, from, message.common);
      return;
    case 'positions':
      onPositions(turn, from, message.positions);
      return;
    case 'positions-reply':
      onReported(turn, from);
      return;
    default:
      unreachable(message);
  }
}

function onTimer(turn: Turn, timer: MongoTimer): void {
  switch (timer) {
    case 'election':
      onElectionTimer(turn);
      return;
    case 'takeover':
      onTakeoverTimer(turn);
      return;
    case 'catch-up':
      endCatchUp(turn);
      return;
    case 'fetch':
      onFetchTimer(turn);
      return;
    case 'look':
      // The turn ends with a look for a source.
      turn.state.looksLater = false;
      return;
    case 'report':
      onReportTimer(turn);
      return;
    case 'noop':
      onNoopTimer(turn);
      return;
    default:
      onNumberedTimer(turn, timer);
  }
}

/** Timers of which there is one for each member, driver or waiting client. */
function onNumberedTimer(turn: Turn, timer: string): void {
  const at = timer.indexOf('-');
  const name = timer.slice(at + 1);
  switch (timer.slice(0, at)) {
    case 'heartbeat':
      if (onHeartbeatTimer(turn, name)) askForVote(turn, name);
      break;
    case 'await':
      onAwaitTimer(turn, name);
      break;
    case 'hello':
      onHelloTimer(turn, name);
      break;
    case 'wait':
      onWaitTimer(turn, Number(name));
      onReadTimer(turn, Number(name));
      break;
  }
}

function onRequest(turn: Turn, from: NodeId, id: number, request: Request): void {
  switch (request.kind) {
    case 'hello':
      onHello(turn, from, id, request.known);
      return;
    case 'find':
      onFind(turn, from, id, request);
      return;
    case 'write':
      onWrite(turn, from, id, request);
      return;
    case 'reconfig':
      onReconfig(turn, from, id, request);
      return;
    default:
      unreachable(request);
  }
}
