import { equal } from '#shared/base/json.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { isConfirmedWrite, storesItsValue, WAIT_MS } from '../choose.ts';
import { heldAt, nodesOf } from '../copies.ts';
import type { Change } from '../copy-history.ts';
import { hasMovingCopy } from '../key-owner.ts';
import type { Transfer } from '../model.ts';
import {
  isContested,
  isFaulty,
  isWorse,
  networkChanges,
  observationsByKey,
  type Observations,
} from '../observations.ts';
import { handoffDelayAfter } from '../write-aftermath.ts';
import { hintsFor, isSameVersion, recognise, removalsOf } from '../write-trail.ts';
import { messagesOf, SPREAD_MS, type PlannedStep } from './planned-step.ts';

/** The most specific first. */
const TRANSFERS: readonly Transfer[] = ['rollback', 'handoff', 'read-repair', 'anti-entropy', 'catch-up'];

/** Whether a node's copy got other writes. A copy that only moves to another node has not. */
function isUpdate({ before, after }: Change): boolean {
  if (before === null || before.values === null || after.values === null) return false;
  const hasOtherWriters = after.writerIds !== undefined && !equal(before.writerIds ?? null, after.writerIds);
  return hasOtherWriters || !equal(before.values, after.values);
}

/** Whether a change only spreads a write that was sent after `since`, and has nothing to do with a repair. */
function isFresh(observed: Observations, { at, before, after, transfer }: Change, since: number): boolean {
  const { writersIn } = observed;
  const isCause = (write: OperationRecord): boolean => {
    if (write.invoked < since || write.invoked > at) return false;
    if (writersIn(after).includes(write)) return before === null || !writersIn(before).includes(write);
    // A sum or a set does not name its writer.
    const isRecent = write.invoked >= at - WAIT_MS / 2;
    return isRecent && (!storesItsValue(write) || recognise(observed, write)(after));
  };
  // A key's only copy has no other to catch up with.
  const hasOneCopy = hasMovingCopy(observed.probe) || observed.probe.holders?.length === 1;
  return transfer === 'catch-up' && (hasOneCopy || observed.writes.some(isCause));
}

/** Whether a change tells something about the request: it adds or removes its write, or settles a contest over it. */
function relevanceFor(observed: Observations, repairedAt: number): (change: Change) => boolean {
  const { own, fate } = observed;
  if (fate === null || fate === 'not-applied') return () => false;
  if (fate === 'lost') return (change) => !isNewValue(observed, change, repairedAt);
  if (isContested(observed)) return () => true;
  const holds = recognise(observed, own);
  const hasHints = hintsFor(observed, own).length > 0;
  // A version that no node had before the repair comes from a request that has only now got through.
  const wasMissed = ({ after }: Change): boolean =>
    observed.changes.some((one) => one.at < repairedAt && isSameVersion(one.after, after));
  return (change) => {
    const { before, after, transfer } = change;
    if (holds(before) === holds(after)) return hasHints && transfer === 'handoff';
    if (transfer === 'rollback') return holds(before);
    // Newer writes are expected to replace a confirmed one.
    if (holds(before) && isConfirmedWrite(own)) return false;
    return transfer !== 'catch-up' || wasMissed(change);
  };
}

/** Whether a copy got a value that none had at the repair, so that a later request wrote it. */
function isNewValue(observed: Observations, { after, transfer }: Change, repairedAt: number): boolean {
  const { changes, writersIn } = observed;
  if (transfer !== 'catch-up' || after.values?.length !== 1) return false;
  const [writer] = writersIn(after);
  if (writer !== undefined)
    return !changes.some((one) => one.at < repairedAt && writersIn(one.after).includes(writer));
  return !heldAt(observed, repairedAt - 1).some(({ values }) => equal(values, after.values));
}

/**
 * The repair that followed the request, with the messages by which the copies then changed. `requests`: the steps of
 * the requests, whose own changes are not the repair's.
 *
 * A repair is shown if the request was still waiting, if it moves the write, or if the write is in a conflict.
 */
export function recoveryStep(
  observed: Observations,
  late: readonly Change[],
  since: number,
  requests: readonly PlannedStep[],
): PlannedStep[] {
  const { own, fate } = observed;
  const repair = networkChanges(observed).find(
    ({ before, after }) => after.at > since && isWorse(before, after),
  );
  const metFault = repair !== undefined && isFaulty(repair.before);
  const from = metFault ? repair.after.at : (own.returned ?? Infinity) + SPREAD_MS;
  const nextAt = isContested(observed)
    ? Infinity
    : Math.min(...requests.map(({ at }) => at).filter((at) => at >= from));
  const keys = observationsByKey(observed);
  const moved = keys
    .flatMap((key) =>
      key.changes
        .filter((one) => one.at >= from && isUpdate(one) && !isFresh(key, one, from))
        .filter(relevanceFor(key, from)),
    )
    .filter(
      (one) => !late.includes(one) && one.at < (one.transfer === 'catch-up' ? nextAt - WAIT_MS : nextAt),
    )
    .sort((a, b) => a.at - b.at);
  const removals = keys.flatMap((key) =>
    removalsOf(key).filter((one) => one.at >= from && !isNewValue(key, one, from)),
  );
  const decisive = fate === 'lost' && removals.length > 0 ? removals : moved;
  const transfer = TRANSFERS.find((kind) => decisive.some((one) => one.transfer === kind)) ?? null;
  const first = decisive.find((one) => one.transfer === transfer);

  const hasHandoff = handoffDelayAfter(observed, from) !== undefined;
  const outlastsFault = (late[0]?.at ?? own.returned ?? Infinity) >= from;
  const isAwaited = metFault && (outlastsFault || isContested(observed) || hasHandoff);
  const isRoutine = !metFault && transfer === 'catch-up';
  if (first === undefined ? !isAwaited : isRoutine) return [];

  const at = metFault ? from : (first?.at ?? from) - 1;
  const burst = moved.filter((one) => Math.abs(one.at - (first?.at ?? Infinity)) <= 2 * SPREAD_MS);
  // Where two writes meet, the last step shows what comes of it.
  const shown = isContested(observed) ? [] : burst.filter((one) => one.transfer === transfer);
  return [
    {
      event: {
        kind: 'recovery',
        isRepair: metFault,
        transfer,
        updated: nodesOf(shown),
        afterMs: (first?.at ?? at) - at,
      },
      at,
      shownAt: isContested(observed) ? at : (burst.at(-1)?.at ?? at),
      messages: messagesOf(burst),
      changes: burst,
    },
  ];
}
