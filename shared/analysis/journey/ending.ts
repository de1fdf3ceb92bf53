import { equal } from '../../base/json.ts';
import { lookUp } from '../../base/table.ts';
import { valuesOf, valuesText } from '../../describe/values.ts';
import type { NodeId, OperationRecord } from '../../sim/operation.ts';
import { isConfirmedWrite, showsWrite, storesItsValue, WAIT_MS } from './choose.ts';
import type { Change, Holding } from './copy-history.ts';
import type { Ending } from './model.ts';
import { observationsByKey, type Observations } from './observations.ts';
import { arrivalsOf, hintsFor, recognise, removalsOf } from './write-trail.ts';

/** The changes by which a write took effect, if no node had stored it by the time of its error, not even as a hint. */
export function lateArrivalsOf(observed: Observations): Change[] {
  const { own, fate } = observed;
  if (fate !== 'kept' || isConfirmedWrite(own) || hintsFor(observed, own).length > 0) return [];
  const arrivals = arrivalsOf(observed, own);
  return (arrivals[0]?.at ?? 0) >= (own.returned ?? Infinity) + WAIT_MS ? arrivals : [];
}

/** When the copies first show how a write ended. Later writes would hide it, so this is as early as it can be. */
export function settledAt(observed: Observations, late: readonly Change[]): number {
  const { own, fate, end } = observed;
  if (fate === 'conflicting') return end;
  if (fate === 'lost') return Math.max(...lossesOf(observed).map((key) => removalsOf(key).at(-1)?.at ?? end));
  const firstArrival = fate === 'kept' ? arrivalsOf(observed, own)[0] : undefined;
  return (late.at(-1) ?? firstArrival)?.at ?? 0;
}

/** The observations of the keys on which the write is lost. */
function lossesOf(observed: Observations): Observations[] {
  const lost = observationsByKey(observed).filter(({ probe }) => observed.lostOn.includes(probe.key));
  return lost.length > 0 ? lost : [observed];
}

/** What became of the request, as the copies at `at` show it. `late`: the result of `lateArrivalsOf`. */
export function endingOf(observed: Observations, late: readonly Change[], at: number): Ending {
  const { own, fate, verdict, changes } = observed;
  if (fate === null) return verdict === 'stale' ? staleEnding(observed, at) : { kind: 'read', verdict };
  if (fate === 'lost') return lostEnding(observed);
  const holdsOwn = recognise(observed, own);
  const isAmongSiblings = (holding: Holding): boolean =>
    (holding.values?.length ?? 0) > 1 && (holdsOwn(holding) || !storesItsValue(own));
  const holdings = observationsByKey(observed).flatMap((key) => [...holdingsAt(key, at).values()]);
  if (fate === 'conflicting' && holdings.some(isAmongSiblings)) return { kind: 'siblings' };
  const wouldShow = own.kind === 'write' || own.kind === 'reserve';
  const wasShown = changes.some(
    (one) => one.at >= own.invoked && (holdsOwn(one.after) || showsWrite(one.after.hint, own)),
  );
  if (fate === 'unknown' && wouldShow && !wasShown) return { kind: 'never-stored' };
  // Its client saw an error, and whether it was stored for a while makes no difference now.
  if (fate === 'replaced' && !isConfirmedWrite(own)) return { kind: 'unknown' };
  const [arrival] = late;
  return arrival === undefined ? { kind: fate } : { kind: 'late', delayMs: arrival.at - (own.returned ?? 0) };
}

function holdingsAt({ changes }: Observations, at: number): Map<NodeId, Holding> {
  return new Map(
    changes.filter((one) => one.at <= at || one.before === null).map((one) => [one.node, one.after]),
  );
}

function lostEnding(observed: Observations): Ending {
  const { own, rival, lostOn: keys } = observed;
  const [lost = observed] = lossesOf(observed);
  if (removalsOf(lost).some(({ transfer }) => transfer === 'rollback'))
    return { kind: 'lost', rule: 'rollback', keys };
  const timestampOf = (write: OperationRecord): number | undefined =>
    write.result?.timestamp ?? arrivalsOf(lost, write)[0]?.after.timestamp;
  const timestamps = { own: timestampOf(own) ?? Infinity, rival: (rival && timestampOf(rival)) ?? -Infinity };
  return timestamps.own < timestamps.rival
    ? { kind: 'lost', rule: 'timestamp', keys, timestamps }
    : { kind: 'lost', rule: 'other', keys };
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
  return lacking.length > 0 || sources.length === 0
    ? { kind: 'stale', cause: 'lacked', sources: lacking }
    : { kind: 'stale', cause: 'arrived', sources };
}
