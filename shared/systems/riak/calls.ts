import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { send } from '../common/step-context.ts';
import { ADMIN_ERRORS, nameOf } from './admin-errors.ts';
import { REQUEST_TIMEOUT, SETUP_TIME } from './constants.ts';
import { startWork, endWork, nextId, respond, type StepContext } from './step-context.ts';
import type { Call } from './admin-types.ts';
import type { Requester, CallWork, Reply } from './types.ts';

/** Asks another node for what an administrator's command needs of it; Erlang connects the two if it must. */
export function callNode(ctx: StepContext, requester: Requester, to: NodeId, call: Call): void {
  const work: CallWork = { kind: 'call', id: nextId(ctx.state), asker: requester, to, call };
  startWork(ctx, work, isSetUp(ctx, work) ? REQUEST_TIMEOUT : SETUP_TIME);
  send(ctx, to, { kind: 'call', id: work.id, call });
}

/** `net_adm:ping` gives up soon, `nodetool rpc` after a minute. A request to the claimant may have been carried out. */
export function onCallTimeout(ctx: StepContext, work: CallWork): void {
  const { self } = ctx.state;
  if (!isSetUp(ctx, work)) endCall(ctx, work, unreachable(work.to));
  else endCall(ctx, work, doubtful(ADMIN_ERRORS.timeout(nameOf(self))));
}

/** True if an answer is waited for, and not only a connection. */
function isSetUp({ state }: StepContext, { call, to }: CallWork): boolean {
  return call.kind === 'ping' ? lookUp(state.down, to) === undefined : call.kind !== 'ring';
}

/** The connection to a node is lost: so are the calls that wait for it. */
export function endCallsTo(ctx: StepContext, peer: NodeId): void {
  const { work } = ctx.state;
  for (const id of keysOf(work)) {
    const call = lookUp(work, id);
    if (call?.kind === 'call' && call.to === peer) endCall(ctx, call, lost(ctx, call.to, call.call));
  }
}

/** The end of a call whose node is not connected. */
export function lost(ctx: StepContext, to: NodeId, call: Call): Reply {
  switch (call.kind) {
    case 'ping':
    case 'ring':
      return unreachable(to);
    case 'leave':
      return doubtful(ADMIN_ERRORS.leaveFailed);
    case 'remove':
      return doubtful(ADMIN_ERRORS.removeFailed);
    case 'plan':
    case 'commit':
      return doubtful(ADMIN_ERRORS.claimantLost(nameOf(ctx.state.self), nameOf(to), call.kind));
  }
}

export function endCall(ctx: StepContext, work: CallWork, reply: Reply): void {
  endWork(ctx, work);
  respond(ctx, work.asker, reply);
}

export function unreachable(to: NodeId): Reply {
  return { kind: 'refused', class: 'fail', error: ADMIN_ERRORS.notReachable(nameOf(to)) };
}

function doubtful(error: string): Reply {
  return { kind: 'refused', class: 'info', error };
}
