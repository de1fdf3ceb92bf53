import { lookUp } from '#shared/base/table.ts';
import { addsItem } from './choose.ts';
import { copiesAt, holdingsFrom } from './copies.ts';
import type { Holding } from './copy-history.ts';
import type { Doubt } from './model.ts';
import type { Observations } from './observations.ts';
import { isRetriedAfterRollback, locate, mayBeAnothersItem } from './write-trail.ts';

/**
 * The one test of certainty. A request with any doubt gets the plain form. That keeps its faults, rule, answer, copies
 * and fate, and leaves out the details that would be guesses. If a detail turns out to be wrong for an uncertain
 * request, void it by a doubt instead of adding a special case.
 */
export function doubtsOf(observed: Observations): Doubt[] {
  return [
    ...(hasSeveralAttempts(observed) ? (['attempts'] as const) : []),
    ...(overlapsAnotherTransfer(observed) ? (['overlap'] as const) : []),
    ...(hasCopyOfUnknownOrigin(observed) || hasItemOfUnknownOrigin(observed) ? (['origin'] as const) : []),
  ];
}

function hasSeveralAttempts(observed: Observations): boolean {
  const { own, probe, trace } = observed;
  const isMadeOfRequests = own.kind === 'transfer' && !probe.system.kinds.includes('transfer');
  const coordinators = lookUp(trace.routes, own.id)?.attempts ?? [];
  return isMadeOfRequests || coordinators.length > 1 || isRetriedAfterRollback(observed);
}

/** Messages name their sender and their key, so only the transfers of one client can be confused. */
function overlapsAnotherTransfer({ own, writes, destination }: Observations): boolean {
  if (destination === null) return false;
  return [...writes, ...destination.writes].some(
    (other) =>
      other !== own &&
      other.kind === 'transfer' &&
      other.node === own.node &&
      other.invoked <= (own.returned ?? Infinity) &&
      own.invoked <= (other.returned ?? Infinity),
  );
}

/** Without the tagged twin, a node that has an equal value may store the write unseen. */
function hasCopyOfUnknownOrigin(observed: Observations): boolean {
  const { own } = observed;
  if (own.kind !== 'write' && own.kind !== 'reserve') return false;
  const placesIn = locate(observed, own);
  const isAmbiguous = (holding: Holding): boolean =>
    holding.writerIds === undefined &&
    (holding.values ?? []).some((value, index) => value === own.value && placesIn(holding)[index] !== true);
  return own.class !== 'fail' && holdingsFrom(observed, own.invoked).some(isAmbiguous);
}

/** The items of a list or a set do not name their writers. */
function hasItemOfUnknownOrigin(observed: Observations): boolean {
  const { own, changes } = observed;
  if (!addsItem(own) || own.class === 'fail') return false;
  const since = [
    ...copiesAt(observed, own.invoked).values(),
    ...changes.filter(({ at }) => at > own.invoked),
  ];
  return since.some(({ at, after }) => mayBeAnothersItem(observed, own, after.values, at));
}
