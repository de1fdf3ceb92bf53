import { equal } from '../../base/json.ts';
import { lookUp } from '../../base/table.ts';
import { valuesOf, valuesText } from '../../describe/values.ts';
import type { NodeId, OperationRecord } from '../../sim/operation.ts';
import { isConfirmedWrite, showsWrite, storesItsValue, WAIT_MS } from './choose.ts';
import type { Change, Holding } from './copy-history.ts';
import type { Ending } from './model.ts';
import { observationsByKey, type Observations } from './observations.ts';
import {
  arrivalsOf,
  hintsFor,
  isHinted,
  isSkipped,
  LOOK_DELAY_MS,
  receiversOf,
  recognise,
  removalsOf,
} from './write-trail.ts';

/** The changes by which a write took effect, if no node had stored it by the time of its error, not even as a hint. */
export function lateArrivalsOf(observed: Observations): Change[] {
  const { own, fate } = observed;
  if (observed.halves.length > 0) return [];
  if (fate !== 'kept' || isConfirmedWrite(own) || hintsFor(observed, own).length > 0) return [];
  const arrivals = arrivalsOf(observed, own);
  return (arrivals[0]?.at ?? 0) >= (own.returned ?? Infinity) + WAIT_MS ? arrivals : [];
}

/** When the copies first show how a write ended. Later writes would hide it, so this is as early as it can be. */
export function settledAt(observed: Observations, late: readonly Change[]): number {
  const { own, fate, halves, end } = observed;
  if (fate === 'conflicting' || own.returned === null) return end;
  if (fate === 'lost') return Math.max(...lossesOf(observed).map((key) => removalsOf(key).at(-1)?.at ?? end));
  if (halves.length > 0)
    return Math.max(
      ...halves.map(({ outcome, losses, storedAt = 0 }) =>
        outcome === 'lost' ? (losses.at(-1)?.at ?? 0) : storedAt,
      ),
    );
  const firstArrival = fate === 'kept' ? arrivalsOf(observed, own)[0] : undefined;
  return (late.at(-1) ?? firstArrival)?.at ?? 0;
}

/** The observations of the keys on which the write is lost. */
function lossesOf(observed: Observations): Observations[] {
  const lost = observationsByKey(observed).filter(({ probe }) =>
    observed.halves.some(({ key, outcome }) => key === probe.key && outcome === 'lost'),
  );
  return lost.length > 0 ? lost : [observed];
}

/** What became of the request, as the copies at `at` show it. `late`: the result of `lateArrivalsOf`. */
export function endingOf(observed: Observations, late: readonly Change[], at: number): Ending {
  const { own, fate, verdict } = observed;
  if (fate === null) return verdict === 'stale' ? staleEnding(observed, at) : { kind: 'read', verdict };
  if (fate === 'lost') return lostEnding(observed);
  if (isSkipped(observed, own)) return { kind: 'unchanged' };
  const holdsOwn = recognise(observed, own);
  const isAmongSiblings = (holding: Holding): boolean =>
    (holding.values?.length ?? 0) > 1 && (holdsOwn(holding) || !storesItsValue(own));
  const holdings = observationsByKey(observed).flatMap((key) => [...holdingsAt(key, at).values()]);
  if (fate === 'conflicting' && holdings.some(isAmongSiblings))
    return { kind: 'siblings', ...(hadSiblingBeforeSecond(observed) && { isOlderThanSecond: true }) };
  // A fate goes by values, and may be owed to another write of the same one.
  const isUnseen =
    own.kind === 'write' && arrivalsOf(observed, own).length + hintsFor(observed, own).length === 0;
  const isInDoubt = fate === 'unknown' || fate === 'replaced' || (isUnseen && fate !== 'not-applied');
  if (!isConfirmedWrite(own) && isInDoubt) return unconfirmedEnding(observed, at);
  if (isUnseen && fate === 'replaced' && !hasUnattributedValue(observed)) return { kind: 'superseded' };
  // A write counts as kept if its value is there at the end, which may be long after this picture.
  const isOverwritten = holdings.every(
    (holding) => holding.values?.length !== 0 && !showsWrite(holding.values, own) && !isHinted(holding, own),
  );
  const hasCopies = holdings.some(({ values }) => values !== null);
  if (fate === 'kept' && own.kind === 'write' && isConfirmedWrite(own) && hasCopies && isOverwritten)
    return { kind: 'replaced' };
  const [arrival] = late;
  return arrival === undefined ? { kind: fate } : { kind: 'late', delayMs: arrival.at - (own.returned ?? 0) };
}

function hadSiblingBeforeSecond(observed: Observations): boolean {
  const { own, rival, changes } = observed;
  if (rival === null || own.kind !== 'write') return false;
  const [first, second] = own.invoked < rival.invoked ? [own, rival] : [rival, own];
  const holdsFirst = recognise(observed, first);
  return changes.some(
    ({ at, after }) => at < second.invoked && (after.values?.length ?? 0) > 1 && holdsFirst(after),
  );
}

/** Whether a copy has had the followed write's value from a request that is not known. */
function hasUnattributedValue({ own, changes, writersIn }: Observations): boolean {
  return changes.some(
    ({ at, after }) =>
      at >= own.invoked && showsWrite(after.values, own) && writersIn(after).includes(undefined),
  );
}

/** What the copies show of a write whose client saw an error, or nothing. */
function unconfirmedEnding(observed: Observations, at: number): Ending {
  const { own, fate } = observed;
  if (own.kind !== 'write' && own.kind !== 'reserve') return { kind: 'unknown' };
  if (fate === 'unknown' && !mayHaveBeenStored(observed)) return { kind: 'never-stored' };
  const holdsOwn = recognise(observed, own);
  const arrivals = arrivalsOf(observed, own).filter((one) => one.at <= at);
  const removals = arrivals.map((arrival) => removalAfter(observed, arrival));
  const isGone =
    removals.every((one) => one !== undefined && one.at <= at) &&
    ![...holdingsAt(observed, at).values()].some(holdsOwn);
  if (arrivals.length === 0 || !isGone) return { kind: 'unknown' };
  const holders = [...new Set(arrivals.map(({ node }) => node))];
  if (removals.every((one) => one?.transfer === 'rollback'))
    return { kind: 'undone', by: 'rollback', holders };
  const isOverwritten = arrivals.every((arrival) => isOverwrittenAfter(observed, arrival));
  return isOverwritten ? { kind: 'undone', by: 'overwrite', holders } : { kind: 'unknown' };
}

/** Without the tagged twin, a node that already has a write's value may store it unseen. */
function mayHaveBeenStored(observed: Observations): boolean {
  const { own, changes, messages } = observed;
  if (hasReachedNoCopy(observed)) return false;
  const holdsOwn = recognise(observed, own);
  const later = changes.filter(({ at }) => at >= own.invoked);
  if (later.some(({ after }) => holdsOwn(after) || isHinted(after, own))) return true;
  if (mayHaveBeenOverwrittenAtOnce(observed)) return true;
  const reached = [own.node, ...receiversOf(observed, own)];
  const isResent = messages.get(own.id)?.some((one) => one.isResent) === true;
  const until = isResent ? Infinity : (own.returned ?? Infinity);
  const holdings = [
    ...holdingsAt(observed, own.invoked),
    ...later.filter(({ at }) => at <= until).map(({ node, after }) => [node, after] as const),
  ];
  return holdings.some(
    ([node, { values, writerIds }]) =>
      reached.includes(node) && writerIds === undefined && showsWrite(values, own),
  );
}

/** A copy that applies two writes between two looks shows only the second. */
function mayHaveBeenOverwrittenAtOnce({ own, changes, messages, trace }: Observations): boolean {
  const arrivals = (messages.get(own.id) ?? []).filter(
    ({ kind, isRead, isStopped, isResent }) => kind === 'data' && !isRead && (isResent ?? !isStopped),
  );
  const rule = lookUp(trace.routes, own.id)?.obstacle?.rule;
  // This error comes only after the leader has applied the write.
  if (rule?.kind === 'state' && rule.state === 'too-few-members') return true;
  return arrivals.some(({ to, at, arrivesAt = at }) =>
    changes.some((one) => one.node === to && one.at >= arrivesAt && one.at <= arrivesAt + LOOK_DELAY_MS),
  );
}

/** Whether a request's node has no copy, and every message that left it for the request was stopped for good. */
function hasReachedNoCopy({ own, writes, changes, messages }: Observations): boolean {
  const sent = messages.get(own.id) ?? [];
  const isStopped = sent.length > 0 && sent.every((one) => one.isStopped && one.isResent !== true);
  const hasCopy = changes.some(
    ({ node, after }) => node === own.node && (after.values ?? after.hint) !== null,
  );
  // The messages of two such requests from one client cannot be told apart.
  const hasTwin = writes.some(
    ({ id, node, value, invoked, returned }) =>
      id !== own.id &&
      node === own.node &&
      value === own.value &&
      invoked <= (own.returned ?? Infinity) &&
      (returned ?? Infinity) >= own.invoked,
  );
  return isStopped && !hasCopy && !hasTwin;
}

/** The change by which a node lost the followed write again. */
function removalAfter(observed: Observations, { at, node }: Change): Change | undefined {
  const holdsOwn = recognise(observed, observed.own);
  return observed.changes.find((one) => one.node === node && one.at > at && !holdsOwn(one.after));
}

/** Whether another write took its place there, and neither a rollback nor a crash removed it. */
function isOverwrittenAfter(observed: Observations, arrival: Change): boolean {
  const removal = removalAfter(observed, arrival);
  if (removal === undefined || removal.transfer === 'rollback' || !removal.after.values?.length) return false;
  return !observed.networks.some(
    ({ at, down }) => at >= arrival.at && at <= removal.at && down.includes(arrival.node),
  );
}

function holdingsAt({ changes }: Observations, at: number): Map<NodeId, Holding> {
  return new Map(
    changes.filter((one) => one.at <= at || one.before === null).map((one) => [one.node, one.after]),
  );
}

function lostEnding(observed: Observations): Ending {
  const { own, rival } = observed;
  const [lost = observed] = lossesOf(observed);
  if (removalsOf(lost).some(({ transfer }) => transfer === 'rollback'))
    return { kind: 'lost', rule: 'rollback' };
  const wasSibling = ({ before }: Change): boolean => (before?.values?.length ?? 0) > 1;
  if (own.kind === 'transfer' && removalsOf(lost).some(wasSibling)) return { kind: 'lost', rule: 'merge' };
  const timestampOf = (write: OperationRecord): number | undefined =>
    write.result?.timestamp ?? arrivalsOf(lost, write)[0]?.after.timestamp;
  const timestamps = { own: timestampOf(own) ?? Infinity, rival: (rival && timestampOf(rival)) ?? -Infinity };
  return timestamps.own < timestamps.rival
    ? { kind: 'lost', rule: 'timestamp', timestamps }
    : { kind: 'lost', rule: 'other', ...overwritingOf(lost) };
}

function overwritingOf(observed: Observations): { overwrittenOn?: NodeId[]; isByOlder?: true } {
  const { own, writersIn } = observed;
  const arrivals = own.kind === 'write' ? arrivalsOf(observed, own) : [];
  if (arrivals.length === 0 || !arrivals.every((one) => isOverwrittenAfter(observed, one))) return {};
  const removalsAfter = (some: readonly Change[]): Change[] =>
    some.flatMap((one) => removalAfter(observed, one) ?? []);
  // A write that is resent may come back after its first copies have lost it.
  const firstRemovalAt = Math.min(...removalsAfter(arrivals).map(({ at }) => at));
  const first = arrivals.filter(({ at }) => at < firstRemovalAt);
  const isByOlder = removalsAfter(first)
    .flatMap(({ after }) => writersIn(after))
    .every((writer) => writer !== undefined && writer.invoked < own.invoked);
  const overwrittenOn = [...new Set((isByOlder ? first : arrivals).map(({ node }) => node))];
  return { overwrittenOn, ...(isByOlder && { isByOlder }) };
}

function staleEnding(observed: Observations, at: number): Ending {
  const { own, rival, trace } = observed;
  const { service, answeredBy = [], server = own.node } = lookUp(trace.routes, own.id) ?? {};
  const rule = service?.rule;
  const holdings = holdingsAt(observed, at);
  const hasCopy = (node: NodeId): boolean => (holdings.get(node)?.values ?? null) !== null;
  const responder = rule?.node ?? server;
  const isQuorum = rule?.kind === 'count' && (rule.step === 'read' || rule.step === 'primaries');
  const sources = isQuorum ? [...[responder].filter(hasCopy), ...answeredBy] : [responder];
  const holdsNewer = rival === null || !storesItsValue(rival) ? () => false : recognise(observed, rival);
  const answer = valuesOf(own.result);
  const showsNewer = (node: NodeId): boolean => {
    const holding = holdings.get(node) ?? null;
    return holdsNewer(holding) && !equal(holding?.values ?? null, answer);
  };
  const lacking = sources.filter((node) => !showsNewer(node));
  const differs = valuesText(holdings.get(responder)?.values ?? []) !== valuesText(answer);
  if (rule?.kind === 'role' && rule.role === 'committed-copy' && differs)
    return { kind: 'stale', cause: 'withheld', sources: sources.filter(showsNewer) };
  const hadNewer = (node: NodeId): boolean =>
    observed.changes.some(
      (one) => one.node === node && one.at <= at && holdsNewer(one.after) && one.at >= (rival?.invoked ?? 0),
    );
  const isDiscarded = (node: NodeId): boolean => hadNewer(node) && !holdsNewer(holdings.get(node) ?? null);
  if (lacking.length > 0 && lacking.every(isDiscarded))
    return { kind: 'stale', cause: 'discarded', sources: lacking };
  return lacking.length > 0 || sources.length === 0
    ? { kind: 'stale', cause: 'lacked', sources: lacking }
    : { kind: 'stale', cause: 'arrived', sources };
}
