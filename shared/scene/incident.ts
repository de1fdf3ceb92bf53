import { servedClassOf } from '#shared/describe/outcome.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { dataOperations, type OperationRecord } from '#shared/sim/operation.ts';
import { readAnomaly, valuesRead } from './anomalies.ts';
import { BUSY, preferStudents } from './live.ts';
import { SceneContext } from './subject.ts';

/** A read that went wrong, which a headline on who can write would not mention. */
export type ReadIncident =
  /** `missed`: the confirmed write of another value, if the key holds a single value. */
  | { readonly kind: 'stale'; readonly read: OperationRecord; readonly missed: OperationRecord | null }
  | { readonly kind: 'failed'; readonly read: OperationRecord }
  /** A busy class reads too often for a headline to name each read. */
  | { readonly kind: 'some-stale' };

/** Only this many of the latest requests are examined. */
const CANDIDATES_MAX = 24;

/**
 * The latest incident among the requests since a virtual time. A read stays an incident until its node has another
 * answer, or a write fails. It is called stale exactly if its card in the picture is.
 */
export function readIncidentOf(simulation: Simulation, since: number): ReadIncident | null {
  const { world, plan } = simulation;
  const sent = dataOperations(world.operations.slice(-CANDIDATES_MAX)).filter(
    ({ invoked }) => invoked >= since,
  );
  // The teacher's requests at empty nodes count too, unless bots are busy there.
  const shown = isBusy(sent) ? preferStudents(simulation, sent) : sent;
  const ended = shown.filter(({ returned }) => returned !== null);
  // A student's program may return a value that nobody wrote, which is not a stale read.
  if (plan.system.isExternal || !ended.some(({ kind }) => kind === 'read')) return null;

  const subject = new SceneContext(simulation, LIVE_OPTIONS);
  const isStale = (request: OperationRecord): boolean =>
    request.kind === 'read' && request.class === 'ok' && readAnomaly(subject, request) !== null;
  if (isBusy(ended)) return ended.some(isStale) ? { kind: 'some-stale' } : null;

  const latestOfNodes = ended.filter((one) => ended.findLast(({ node }) => node === one.node) === one);
  const read = latestOfNodes.findLast((request) => servedClassOf(request) !== 'ok' || isStale(request));
  if (read?.kind !== 'read') return null;
  if (read.class === 'ok') return { kind: 'stale', read, missed: missedWrite(subject, read) };
  return read.class === 'fail' ? { kind: 'failed', read } : null;
}

const LIVE_OPTIONS = { view: null, focus: [], since: 0, labels: {}, requests: [], planned: [], isLive: true };

/** Counted up to the last request instead of the present, so that the headline does not change while nothing happens. */
function isBusy(requests: readonly OperationRecord[]): boolean {
  const last = requests.at(-1)?.invoked ?? 0;
  return requests.filter(({ invoked }) => invoked > last - BUSY.windowMs).length > BUSY.calmMax;
}

function missedWrite({ history }: SceneContext, read: OperationRecord): OperationRecord | null {
  const update = history.findLast(
    ({ key, kind, class: outcome, returned }) =>
      key === read.key && kind !== 'read' && outcome === 'ok' && (returned ?? Infinity) < read.invoked,
  );
  return update?.kind === 'write' && !valuesRead(read).includes(update.value) ? update : null;
}
