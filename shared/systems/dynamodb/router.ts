import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { cancelTimer, close, setTimer, reply as answerDriver } from '../common/step-context.ts';
import { ANSWER_MS, ROUTERS } from './connections.ts';
import { candidatesFor, post } from './group.ts';
import { groupOf, regionOf } from './placement.ts';
import type { Message, Reply, Request, Routed, StepContext } from './types.ts';

/** How long until all are tried again; how often that is done. Ours. */
const PAUSE_MS = 200;
const ROUNDS = 10;

/**
 * A request router (Elhemali et al. 2022, figure 4): every node has one, and asks the leader of the item's partition,
 * for an eventually consistent read any replica, a near one first.
 */
export function route(ctx: StepContext, node: NodeId, request: number, asked: Request): void {
  const { state } = ctx;
  const group = groupOf(asked.key, regionOf(state.self, state), state);
  const id = ++state.numbers;
  const routed: Routed = {
    node,
    request,
    asked,
    group,
    waitingFor: null,
    untried: [],
    rounds: 0,
    silence: false,
  };
  state.routed[String(id)] = routed;
  tryAll(ctx, id, routed);
}

export function onAnswer(ctx: StepContext, from: NodeId, id: number, group: string, answer: Reply): void {
  const routed = lookUp(ctx.state.routed, String(id));
  if (routed === undefined) return;
  if (routed.asked.kind === 'update') ctx.state.leaders[group] = from;
  end(ctx, id, routed, answer);
}

type NotLeader = Extract<Message, { readonly kind: 'not-leader' }>;

/** Certainly nothing was done there: somebody else is asked. */
export function onNotLeader(ctx: StepContext, from: NodeId, { id, group, leader }: NotLeader): void {
  const { state } = ctx;
  const routed = lookUp(state.routed, String(id));
  if (routed === undefined || routed.waitingFor !== from) return;
  if (leader !== null && routed.untried.includes(leader)) {
    state.leaders[group] = leader;
    routed.untried = [leader, ...routed.untried.filter((member) => member !== leader)];
  } else if (lookUp(state.leaders, group) === from) delete state.leaders[group];
  tryNext(ctx, id, routed);
}

/** No answer in time, or time to try all again. */
export function onRouteTimer(ctx: StepContext, id: number): void {
  const routed = lookUp(ctx.state.routed, String(id));
  if (routed === undefined) return;
  if (routed.waitingFor === null) tryAll(ctx, id, routed);
  else {
    if (routed.waitingFor !== ctx.state.self) close(ctx, routed.waitingFor, ROUTERS);
    onSilence(ctx, id, routed);
  }
}

/** The process of a storage node died. */
export function onNodeDied(ctx: StepContext, node: NodeId): void {
  for (const id of keysOf(ctx.state.routed)) {
    const routed = lookUp(ctx.state.routed, id);
    if (routed?.waitingFor === node) onSilence(ctx, Number(id), routed);
  }
}

/** A read is asked elsewhere. A write is not: it may have been done. */
function onSilence(ctx: StepContext, id: number, routed: Routed): void {
  const { leaders } = ctx.state;
  routed.silence = true;
  if (lookUp(leaders, routed.group) === routed.waitingFor) delete leaders[routed.group];
  if (routed.asked.kind === 'update') end(ctx, id, routed, { kind: 'internal-error' });
  else tryNext(ctx, id, routed);
}

function tryAll(ctx: StepContext, id: number, routed: Routed): void {
  const { state } = ctx;
  const isLocal = routed.asked.kind === 'get' && !routed.asked.consistent;
  const members = candidatesFor(state, routed.group);
  const nearFirst = [...members].sort((a, b) => distance(ctx, a) - distance(ctx, b));
  routed.untried = isLocal ? nearFirst : members;
  routed.rounds++;
  tryNext(ctx, id, routed);
}

function tryNext(ctx: StepContext, id: number, routed: Routed): void {
  const { state } = ctx;
  const [target, ...others] = routed.untried;
  routed.untried = others;
  routed.waitingFor = target ?? null;
  if (target !== undefined) {
    setTimer(ctx, `route-${id}`, ANSWER_MS);
    const { group, asked: request } = routed;
    post(ctx, target, { kind: 'ask', group, id, region: regionOf(state.self, state), request });
  } else if (routed.rounds < ROUNDS && !routed.silence) {
    setTimer(ctx, `route-${id}`, PAUSE_MS);
  } else {
    end(ctx, id, routed, { kind: 'unavailable' });
  }
}

/** This node, then its Region, then others. */
function distance({ state }: StepContext, node: NodeId): number {
  if (node === state.self) return 0;
  return regionOf(node, state) === regionOf(state.self, state) ? 1 : 2;
}

function end(ctx: StepContext, id: number, { node, request }: Routed, answer: Reply): void {
  delete ctx.state.routed[String(id)];
  cancelTimer(ctx, `route-${id}`);
  answerDriver(ctx, node, request, answer);
}
