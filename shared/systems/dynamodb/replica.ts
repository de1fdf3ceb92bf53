import { unreachable } from '../../base/assert.ts';
import { below } from '../../base/random.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { StepEnvironment, Config, Input, Effects, Protocol } from '../../sim/protocol.ts';
import { save, setTimer, dispatchInput, type Handlers } from '../common/step-context.ts';
import { streams } from './connections.ts';
import { describeMessage, describeState } from './describe.ts';
import { onGoAhead, onMayI, onPrepare, onPromise, tickFollower } from './election.ts';
import { adopt, createGroup, drawTimeout, groupAt } from './group.ts';
import { heartbeat, onAccepted, onHeartbeatOk, onLeader, tickLeader } from './leader.ts';
import { groupsOf } from './placement.ts';
import { onReplicate, onReplicated, shipAgain } from './regions.ts';
import { onAnswer, onNodeDied, onNotLeader, onRouteTimer, route } from './router.ts';
import { onAsk, onCommitted } from './serve.ts';
import type {
  Durable,
  DynamoDbKnobs,
  DynamoDbShape,
  DynamoDbState,
  Group,
  Message,
  Timer,
  StepContext,
} from './types.ts';
import { view } from './view.ts';

/**
 * Amazon DynamoDB, the service (Elhemali et al. 2022), which shares little more than a name with the paper of 2007:
 * partitions of three replicas, each with a leader that has a lease and orders all writes (Multi-Paxos, here item by
 * item), and request routers before them. No siblings, no vector clocks.
 *
 * The lesson is in its three modes. One Region: writes need a majority, reads say whether they do. Global tables:
 * every Region goes on alone and the later clock wins; or one order for all Regions, and their distance in every write.
 */
export const dynamoDb: Protocol<DynamoDbShape> = {
  name: 'dynamodb',
  channel: 'stream',
  connections: true,
  streams,
  init,
  step,
  durable: (state) => state.durable,
  view,
  describeMessage,
  describeState,
};

function init(config: Config<DynamoDbKnobs>, durable: Durable | null): DynamoDbState {
  const { self, nodes, incarnation } = config;
  const { regionLagMs, ...knobs } = config.knobs;
  const state: DynamoDbState = {
    ...{ self, nodes, knobs, durable: durable ?? { groups: {} } },
    ...(regionLagMs === 0 ? {} : { regionLag: regionLagMs }),
    ...{ groups: {}, routed: {}, leaders: {}, numbers: incarnation * 1_000_000 },
  };
  const groups = groupsOf({ nodes, knobs });
  for (const id of keysOf(groups)) {
    const members = groups[id] ?? [];
    if (!members.includes(self)) continue;
    const group = createGroup(id, members);
    state.groups[id] = group;
    // A class begins with a table that has been there for a while: everybody has promised ballot 0 to the first.
    if (incarnation === 1 && members[0] === self) group.role = 'leader';
  }
  return state;
}

const handlers: Handlers<DynamoDbShape, StepContext> = {
  start: onStart,
  message: onMessage,
  timer: onTimer,
  request: route,
  disconnected: onNodeDied,
};

function step(
  state: DynamoDbState,
  input: Input<DynamoDbShape>,
  env: StepEnvironment,
): Effects<DynamoDbShape> {
  const ctx: StepContext = {
    now: env.now,
    random: env.random,
    state,
    outputs: [],
    saves: false,
    inbox: [],
    committed: [],
  };
  dispatchInput(ctx, input, handlers);
  settle(ctx);
  return ctx;
}

/** Handles what the step itself has caused: commits, and this node's messages to itself. */
function settle(ctx: StepContext): void {
  while (ctx.committed.length > 0 || ctx.inbox.length > 0) {
    const committed = ctx.committed.shift();
    if (committed !== undefined) onCommitted(ctx, committed);
    const message = ctx.inbox.shift();
    if (message !== undefined) onMessage(ctx, ctx.state.self, message);
  }
}

function onStart(ctx: StepContext): void {
  const { state } = ctx;
  save(ctx);
  const groups = keysOf(state.groups);
  for (const id of groups) {
    const group = lookUp(state.groups, id);
    if (group === undefined) continue;
    drawTimeout(ctx, group);
    state.durable.groups[id] ??= { ballot: 0, items: {} };
    if (group.role === 'leader') heartbeat(ctx, group);
  }
  if (groups.length > 0) setTimer(ctx, 'tick', 1 + below(ctx.random, state.knobs.heartbeatMs));
}

function onTimer(ctx: StepContext, timer: Timer): void {
  if (timer === 'tick') onTick(ctx);
  else if (timer.startsWith('route-')) onRouteTimer(ctx, Number(timer.slice('route-'.length)));
}

function onTick(ctx: StepContext): void {
  const { state } = ctx;
  setTimer(ctx, 'tick', state.knobs.heartbeatMs);
  for (const id of keysOf(state.groups)) {
    const group = lookUp(state.groups, id);
    if (group?.role === 'leader') {
      tickLeader(ctx, group);
      shipAgain(ctx, group);
    } else if (group !== undefined) tickFollower(ctx, group);
  }
}

function onMessage(ctx: StepContext, from: NodeId, message: Message): void {
  switch (message.kind) {
    case 'ask':
      onAsk(ctx, from, message);
      return;
    case 'answer':
      onAnswer(ctx, from, message.id, message.group, message.reply);
      return;
    case 'not-leader':
      onNotLeader(ctx, from, message);
      return;
    default: {
      const group = groupAt(ctx.state, message.group);
      if (group !== undefined) onGroupMessage(ctx, from, group, message);
    }
  }
}

type GroupMessage = Exclude<Message, { readonly kind: 'ask' | 'answer' | 'not-leader' }>;

function onGroupMessage(ctx: StepContext, from: NodeId, group: Group, message: GroupMessage): void {
  switch (message.kind) {
    case 'may-i':
      onMayI(ctx, from, group);
      return;
    case 'go-ahead':
      onGoAhead(ctx, from, group);
      return;
    case 'prepare':
      onPrepare(ctx, from, group, message.ballot);
      return;
    case 'promise':
      onPromise(ctx, from, group, message.ballot, message.items);
      return;
    case 'outdated':
      adopt(ctx, group, message.ballot);
      return;
    case 'heartbeat':
    case 'accept':
      onLeader(ctx, from, group, message);
      return;
    case 'heartbeat-ok':
      onHeartbeatOk(ctx, from, group, message.ballot, message.tick);
      return;
    case 'accepted':
      onAccepted(ctx, from, group, message.ballot, message.sequences);
      return;
    case 'replicate':
      onReplicate(ctx, from, group, message.key, message.item);
      return;
    case 'replicated':
      onReplicated(ctx, from, group, message);
      return;
    default:
      unreachable(message);
  }
}
