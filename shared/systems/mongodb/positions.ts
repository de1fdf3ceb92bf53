import { keysOf, type Table } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { REPORTING } from './connections.ts';
import { compare, lastOf } from './oplog.ts';
import { close, setTimer } from '../common/step-context.ts';
import { send, type StepContext } from './step-context.ts';
import type { MemberState } from './types.ts';
import type { OpTime } from './entries.ts';

/** syncSourceFeedbackNetworkTimeoutSecs: how long a report may go unanswered. */
const TIMEOUT_MS = 30_000;

/**
 * Reports to the sync source the positions of this member and of those it has heard of recently, so a primary learns
 * even of members that it cannot hear (replSetUpdatePosition). Repeated every half election timeout. Only one report is
 * in flight: while a cut-off source does not reply, the next source learns of this member by heartbeats alone
 * (sync_source_feedback.cpp).
 */
export function reportPositions(ctx: StepContext): void {
  const { state } = ctx;
  const { source, report } = state;
  if (report !== null) {
    report.isOld = true;
    return;
  }
  if (source === null) return;
  const positions: Table<OpTime> = { [state.self]: lastOf(state) };
  for (const other of state.others) {
    const peer = state.peers[other];
    if (peer !== undefined && peer.at.index > 0 && !isStale(state, other)) positions[other] = peer.at;
  }
  state.report = { to: source, isOld: false };
  send(ctx, source, { kind: 'positions', positions });
  setTimer(ctx, 'report', TIMEOUT_MS);
}

/** The report has come, or never will: its connection has ended. */
export function onReported(ctx: StepContext, from: NodeId): void {
  const { state } = ctx;
  const { report } = state;
  if (report?.to !== from) return;
  state.report = null;
  if (report.isOld) reportPositions(ctx);
  else setTimer(ctx, 'report', Math.floor(state.knobs.electionTimeoutMillis / 2));
}

/** Time to say it again, or to give up the report that is under way. */
export function onReportTimer(ctx: StepContext): void {
  const { state } = ctx;
  if (state.report !== null) close(ctx, state.report.to, REPORTING);
  state.report = null;
  reportPositions(ctx);
}

export function onPositions(ctx: StepContext, from: NodeId, positions: Readonly<Table<OpTime>>): void {
  const { state } = ctx;
  send(ctx, from, { kind: 'positions-reply' });
  for (const node of keysOf(positions)) {
    const place = positions[node];
    const peer = state.peers[node];
    if (peer === undefined || place === undefined) continue;
    peer.silence = 0;
    if (compare(place, peer.at) <= 0) continue;
    peer.at = place;
    ctx.moved = true;
  }
}

/** True if nothing has been heard of a member for so long that nobody counts on it. */
export function isStale(state: MemberState, node: NodeId): boolean {
  const peer = state.peers[node];
  return peer !== undefined && peer.silence >= state.knobs.electionTimeoutMillis;
}
