import type { OperationRecord } from '../../sim/operation.ts';
import { isConfirmedWrite, showsWrite, WAIT_MS } from './choose.ts';
import type { Change } from './copy-history.ts';
import type { Ending } from './model.ts';
import type { Observations } from './observations.ts';
import { arrivalsOf, hintsFor, recognise, removalsOf } from './write-trail.ts';

/** The changes by which a write took effect, if no node had stored it by the time of its error, not even as a hint. */
export function lateArrivalsOf(observed: Observations): Change[] {
  const { own, fate } = observed;
  if (fate !== 'kept' || isConfirmedWrite(own) || hintsFor(observed, own).length > 0) return [];
  const arrivals = arrivalsOf(observed, own);
  return (arrivals[0]?.at ?? 0) >= (own.returned ?? Infinity) + WAIT_MS ? arrivals : [];
}

/** What became of the request. `late`: the result of `lateArrivalsOf`. */
export function endingOf(observed: Observations, late: readonly Change[]): Ending {
  const { own, rival, fate, isStale, changes } = observed;
  if (fate === null) return { kind: isStale ? 'stale' : 'read' };
  const holdsOwn = recognise(observed, own);
  const hasSiblings = changes.some(({ after }) => (after.values?.length ?? 0) > 1 && holdsOwn(after));
  if (fate === 'conflicting' && hasSiblings) return { kind: 'siblings' };
  const wouldShow = own.kind === 'write' || own.kind === 'reserve';
  const wasShown = changes.some(
    ({ at, after }) => at >= own.invoked && (holdsOwn(after) || showsWrite(after.hint, own)),
  );
  if (fate === 'unknown' && wouldShow && !wasShown) return { kind: 'never-stored' };
  // Its client saw an error, and whether it was stored for a while makes no difference now.
  if (fate === 'replaced' && !isConfirmedWrite(own)) return { kind: 'unknown' };
  const [arrival] = late;
  if (arrival !== undefined) return { kind: 'late', delayMs: arrival.at - (own.returned ?? 0) };
  if (fate !== 'lost') return { kind: fate };
  const removals = removalsOf(observed);
  if (removals.some(({ transfer }) => transfer === 'rollback')) return { kind: fate, rule: 'rollback' };
  const timestampOf = (write: OperationRecord): number | undefined =>
    write.result?.timestamp ?? arrivalsOf(observed, write)[0]?.after.timestamp;
  const timestamps = { own: timestampOf(own) ?? Infinity, rival: (rival && timestampOf(rival)) ?? -Infinity };
  return timestamps.own < timestamps.rival
    ? { kind: fate, rule: 'timestamp', timestamps }
    : { kind: fate, rule: 'other' };
}
