import { unreachable } from '../../base/assert.ts';
import { below, draw } from '../../base/random.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { Ambient, Input, Effects, Protocol } from '../../sim/protocol.ts';
import { news, tell } from './bus.ts';
import { adoptEpochs, adoptRole, compareClaims, onUpdate, settleCollision } from './claims.ts';
import { updateClusterState } from './cluster-state.ts';
import { describeMessage, describeState } from './describe.ts';
import {
  heardFrom,
  loseAddress,
  loseConnection,
  onAnswer,
  onFail,
  onGossip,
  regainAddress,
  startPing,
  watchPeers,
} from './detector.ts';
import { considerFailover, onVote, onVoteRequest } from './failover.ts';
import { init } from './init.ts';
import { addNode, becomeMember, forgetToo } from './members.ts';
import { endsWaiting, failMigration, isRepeated, onMigrateTimer, onRestore, onRestored } from './migrate.ts';
import { diskOf, snapshotIfDue } from './persistence.ts';
import { considerMigration } from './replica-migration.ts';
import { leadAfterRestart, onLink, onReplicationTimer, onWaitTimer } from './replication.ts';
import { onRequest } from './serve.ts';
import { openWhatIsHeld } from './setslot.ts';
import { BUS, redisStreams, REPLICATION } from './streams.ts';
import { take, type Handlers, setTimer, save } from '../common/turn.ts';
import { CRON, hasAddress, isMaster, knows, memberOf, REPLICATION_CRON, setPong, type Turn } from './turn.ts';
import type { BusMessage, Message, RedisShape, RedisState, Timer } from './types.ts';
import { view } from './view.ts';

/**
 * Redis Cluster, after its specification and redis 7.4, src/cluster_legacy.c: each slot has one master, which
 * acknowledges before its replicas have anything. A majority of the masters decides who has failed and which
 * replica takes over; whoever claims slots with the greater epoch owns them.
 *
 * The lesson: a master that is cut off goes on acknowledging until it notices, and everything it took in that
 * time is dropped when it comes back. Neither consistent nor available: quick.
 */
export const redis: Protocol<RedisShape> = {
  name: 'redis',
  channel: 'stream',
  connections: true,
  streams: redisStreams,
  init,
  step,
  durable: diskOf,
  view,
  describeMessage,
  describeState,
};

const handlers: Handlers<RedisShape, Turn> = {
  start,
  message: onMessage,
  timer: onTimer,
  request: onRequest,
  disconnected: onDisconnected,
  closed: onClosed,
};

function step(state: RedisState, input: Input<RedisShape>, ambient: Ambient): Effects<RedisShape> {
  const turn: Turn = {
    now: ambient.now,
    random: ambient.random,
    state,
    outputs: [],
    saves: false,
    isUnsettled: false,
  };
  takeOrKeep(turn, input);
  if (turn.isUnsettled) updateClusterState(turn);
  return turn;
}

/** Takes an input, or keeps it for when MIGRATE has ended; then what was kept comes first. */
function takeOrKeep(turn: Turn, input: Input<RedisShape>): void {
  const { migration } = turn.state;
  if (migration === undefined) {
    take(turn, input, handlers);
    return;
  }
  if (!endsWaiting(migration, input)) {
    if (!isRepeated(migration, input) && !isStray(turn, input)) migration.backlog.push(input);
    return;
  }
  take(turn, input, handlers);
  if (turn.state.migration === undefined) for (const kept of migration.backlog) takeOrKeep(turn, kept);
}

/** A timer that nobody has set. */
function isStray({ state }: Turn, input: Input<RedisShape>): boolean {
  if (input.kind !== 'timer' || input.timer === 'cron' || input.timer === 'replication') return false;
  return lookUp(state.replication.waits, input.timer.slice('wait-'.length)) === undefined;
}

/** A process that died proves nothing on the bus; a replica that is gone is counted no more. */
function onDisconnected(turn: Turn, from: NodeId): void {
  loseConnection(turn, from, true);
  delete turn.state.replication.replicas[from];
  if (turn.state.migration !== undefined) failMigration(turn);
}

function onClosed(turn: Turn, from: NodeId, lane: number): void {
  if (lane === BUS) loseConnection(turn, from, false);
  else if (lane === REPLICATION) delete turn.state.replication.replicas[from];
  else if (turn.state.migration !== undefined) failMigration(turn);
}

function start(turn: Turn): void {
  const { state, now, random } = turn;
  const { self, nodes, durable, replication } = state;
  state.startedAt = now;
  state.savedAt = now;
  save(turn);
  const isFirst = state.incarnation <= 1;
  const half = Math.max(1, Math.floor(state.knobs.nodeTimeout / 2));
  const others = nodes.filter((node) => node !== self);
  nodes.forEach((node, index) => {
    // Some pongs of a running cluster are newer and some older: so not all are due at once.
    setPong(state, node, isFirst ? now - below(draw(random, index + 2), half) : now);
  });
  if (!durable.isMember) {
    if (durable.hasNewId === true) leadAfterRestart(turn);
    return;
  }
  setTimer(turn, 'cron', 1 + below(random, CRON));
  setTimer(turn, 'replication', 1 + below(draw(random, 1), REPLICATION_CRON));
  replication.openedAt = now;
  if (isFirst) {
    replication.heardAt = now;
    replication.pingedAt = now;
    for (const node of keysOf(replication.replicas)) {
      const replica = lookUp(replication.replicas, node);
      if (replica !== undefined) replica.ackedAt = now;
    }
    return;
  }
  if (isMaster(state, self)) {
    leadAfterRestart(turn);
    openWhatIsHeld(turn);
  }
  for (const node of others) {
    if (hasAddress(state, node)) startPing(turn, node);
    state.connectedAt[node] = now;
    if (memberOf(state, node).failed) state.failures[node] = now;
  }
}

function onTimer(turn: Turn, timer: Timer): void {
  if (timer === 'cron') onCron(turn);
  else if (timer === 'replication') {
    setTimer(turn, 'replication', REPLICATION_CRON);
    onReplicationTimer(turn);
    snapshotIfDue(turn);
  } else if (timer === 'migrate') onMigrateTimer(turn);
  else if (timer.startsWith('wait-')) onWaitTimer(turn, timer.slice('wait-'.length));
}

function onCron(turn: Turn): void {
  setTimer(turn, 'cron', CRON);
  watchPeers(turn);
  considerFailover(turn);
  considerMigration(turn);
  if (!turn.state.isClusterOk) turn.isUnsettled = true;
}

function onMessage(turn: Turn, from: NodeId, message: Message): void {
  const { state } = turn;
  if (message.kind === 'bus' && message.body.kind === 'meet') {
    becomeMember(turn);
    if (!knows(state, from)) addNode(turn, from);
  }
  if (!state.durable.isMember) {
    if (state.durable.hasNewId === true) answerUnderNewId(turn, from, message);
    else if (message.kind === 'bus') onStranger(turn, from, message);
    return;
  }
  if (message.kind === 'restore') onRestore(turn, from, message);
  else if (message.kind === 'restored') onRestored(turn, from, message);
  else if (message.kind !== 'bus') onLink(turn, from, message);
  else if (knows(state, from)) onBus(turn, from, message);
  else onStranger(turn, from, message);
}

/** Replication goes by address and not by ID: the replicas of a master that lost its disk copy its empty data set. */
function answerUnderNewId(turn: Turn, from: NodeId, message: Message): void {
  if (message.kind === 'ack') onLink(turn, from, message);
  else if (message.kind === 'bus' && message.body.kind === 'ping') tell(turn, from, { kind: 'new-id' });
}

/** A node that this one does not know, or was told to forget, is told that somebody is here, and no more. */
function onStranger(turn: Turn, from: NodeId, { body }: BusMessage): void {
  if (body.kind === 'ping') tell(turn, from, { kind: 'pong', ...news(turn) });
}

/** A message on the cluster bus: first what it tells of its sender, then what it says (clusterProcessPacket). */
function onBus(turn: Turn, from: NodeId, { head, body }: BusMessage): void {
  const { state } = turn;
  if (body.kind === 'new-id') {
    loseAddress(turn, from);
    return;
  }
  regainAddress(turn, from);
  heardFrom(turn, from);
  if (head.offset > 0) state.offsets[from] = head.offset;
  else delete state.offsets[from];
  adoptEpochs(turn, from, head);
  switch (body.kind) {
    case 'ping':
    case 'pong':
    case 'meet':
      if (body.kind === 'pong') onAnswer(turn, from);
      else tell(turn, from, { kind: 'pong', ...news(turn) });
      adoptRole(turn, from, head);
      compareClaims(turn, from, head);
      settleCollision(turn, from, head.claim);
      onGossip(turn, from, body.gossip);
      if (body.forgotten !== undefined) forgetToo(turn, body.forgotten);
      return;
    case 'fail':
      onFail(turn, body.node);
      return;
    case 'update':
      onUpdate(turn, body.node, body.claim);
      return;
    case 'vote-request':
      onVoteRequest(turn, from, head);
      return;
    case 'vote':
      onVote(turn, from, head);
      return;
    default:
      unreachable(body);
  }
}
