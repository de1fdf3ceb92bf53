import { keysOf } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { onReconfigured } from './broadcast.ts';
import { haveQuorum, mayLead } from './configuration.ts';
import { halfTick, hear, isSynced, syncedWith, sendToLearner, sendToEach } from './learners.ts';
import { enforceConfiguration, historyFor, lastZxid } from './log.ts';
import { touchAll } from './sessions.ts';
import { cancelTimer, save, setTimer } from '../common/step-context.ts';
import { mark, type StepContext } from './step-context.ts';
import type { Leading, Learner, LearnerBody, Transaction } from './types.ts';
import { showZxid } from './zxid.ts';

/**
 * The time that servers need beside what they tell each other, from one leader to the next: each ends its chain of request
 * processors and starts another, and forces each new epoch to its disk. With ZooKeeper 3.8, 0.9 to 1.2 s passed from the
 * loss of a leader to the first client, 0.3 s of it with votes. Milliseconds.
 */
const STARTUP = 600;

/** Goes on to the next phase when a quorum is ready for it; this server counts in each. */
export function advance(ctx: StepContext, role: Leading): void {
  const { state } = ctx;
  if (role.phase === 'discovery' && haveQuorum(state, role, () => true)) {
    const known = keysOf(role.learners).map((name) => role.learners[name]?.acceptedEpoch ?? 0);
    role.epoch = state.acceptedEpoch = Math.max(state.acceptedEpoch, ...known) + 1;
    role.phase = 'epoch';
    save(ctx);
    sendToEach(ctx, role, { kind: 'leader-info', epoch: role.epoch });
  }
  if (role.phase === 'epoch' && haveQuorum(state, role, (learner) => learner.counts)) {
    state.currentEpoch = role.epoch;
    role.phase = 'sync';
    save(ctx);
    for (const name of keysOf(role.learners)) {
      const learner = role.learners[name];
      if (learner?.phase === 'epoch') synchronise(ctx, role, name, learner);
    }
  }
  if (role.phase === 'sync' && haveQuorum(state, role, isSynced)) {
    role.phase = 'start';
    setTimer(ctx, 'open', STARTUP);
  }
}

/** The server has started. A learner may have gone meanwhile. */
export function onOpenTimer(ctx: StepContext): void {
  const { state } = ctx;
  const { role } = state;
  if (role.kind !== 'leading' || role.phase !== 'start') return;
  if (haveQuorum(state, role, isSynced)) open(ctx, role);
  else role.phase = 'sync';
}

/** NEWLEADER is on a quorum's disks: the history is committed, and clients may come. */
function open(ctx: StepContext, role: Leading): void {
  const { state } = ctx;
  role.phase = 'serve';
  state.vote = { ...state.vote, epoch: role.epoch };
  cancelTimer(ctx, 'init');
  setTimer(ctx, 'tick', halfTick(ctx));
  if (enforceConfiguration(ctx, lastZxid(state))) onReconfigured(ctx);
  touchAll(state);
  for (const name of keysOf(role.learners)) {
    const learner = role.learners[name];
    if (learner === undefined) continue;
    hear(ctx, role, learner);
    if (learner.phase === 'synced') sendToLearner(ctx, name, learner, { kind: 'up-to-date' });
  }
  mark(ctx, 'leader', `${state.self} leads epoch ${role.epoch}, synced with ${syncedWith(ctx, role)}`);
}

/** Brings a learner's log to ours, and lets it hear of everything that follows. */
function synchronise(ctx: StepContext, role: Leading, from: NodeId, learner: Learner): void {
  const { state } = ctx;
  const length = role.phase === 'serve' ? state.applied : role.history;
  learner.phase = 'sync';
  sendToLearner(ctx, from, learner, historyFor(state, role.epoch, length, learner.zxid));
  for (let i = length; i < state.log.length; i++) {
    sendToLearner(ctx, from, learner, { kind: 'proposal', transaction: state.log[i] as Transaction });
  }
}

export function onAckEpoch(
  ctx: StepContext,
  role: Leading,
  from: NodeId,
  learner: Learner,
  { currentEpoch, zxid }: LearnerBody & { kind: 'ack-epoch' },
): void {
  const { state } = ctx;
  learner.phase = 'epoch';
  learner.zxid = zxid;
  learner.counts = currentEpoch !== null;
  if (role.phase === 'epoch' && currentEpoch !== null) {
    const isNewer =
      mayLead(state, from) &&
      (currentEpoch > state.currentEpoch || (currentEpoch === state.currentEpoch && zxid > lastZxid(state)));
    if (isNewer) ctx.quit = `${from} has a newer history: ${showZxid(zxid)} of epoch ${currentEpoch}`;
    else advance(ctx, role);
  } else if (role.phase !== 'epoch') synchronise(ctx, role, from, learner);
}
