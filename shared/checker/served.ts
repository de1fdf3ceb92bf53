/** A time during which the same nodes ran. Times follow each other without a gap. */
type Watched = {
  readonly from: number;
  readonly until: number;
  readonly sides: readonly { readonly nodes: readonly string[] }[];
};

/** The fields of an operation that show whether its node served it. Times are virtual milliseconds. */
export type ServedRequest = {
  readonly node: string;
  readonly invoked: number;
  /** Null while nothing has come back. */
  readonly returned: number | null;
  readonly class: 'ok' | 'fail' | 'info';
  /** It waits for somebody else by its nature, as for a lock: however long that takes says nothing. */
  readonly isPatient: boolean;
};

/** How an operation counts for availability. */
export type Served =
  | 'ok'
  | 'fail'
  | 'info'
  /** No answer within the time that people wait, whatever came later. */
  | 'late'
  /** Asked a moment ago: it does not count yet. */
  | 'open'
  /** Its node did not run, or stopped before it could answer: the theorem speaks of nodes that run. It does not count. */
  | 'down';

/** People wait so long for an answer, virtual milliseconds: the usual limit for keeping their attention (Nielsen, 1993). */
export const ANSWER_MAX = 10_000;

/** A page may see so late that a node has stopped, virtual milliseconds. */
const SEEN_LATE_MAX = 1000;

/**
 * Classifies each operation, in the order given. `intervals`: the observed states of the cluster; before the first, all
 * nodes count as running.
 */
export function servedAs(operations: readonly ServedRequest[], intervals: readonly Watched[]): Served[] {
  const end = operations.reduce(
    (time, { invoked, returned }) => Math.max(time, returned ?? invoked),
    intervals.at(-1)?.until ?? 0,
  );
  const unserved = operations.filter((operation) => !isServed(operation));
  const stops = stopsOf(new Set(unserved.map(({ node }) => node)), intervals);
  return operations.map((operation): Served => {
    if (isServed(operation)) return 'ok';
    const { node, invoked, returned, class: outcome, isPatient } = operation;
    const isStopped = (stops.get(node) ?? []).some(
      ({ from, until }) => from <= triedUntil(operation) && until > invoked,
    );
    if (isStopped) return outcome === 'ok' && returned !== null ? 'ok' : 'down';
    if (returned !== null && outcome !== 'ok') return outcome;
    return !isPatient && (returned ?? end) - invoked > ANSWER_MAX ? 'late' : 'open';
  });
}

function isServed({ invoked, returned, class: outcome, isPatient }: ServedRequest): boolean {
  return outcome === 'ok' && returned !== null && (isPatient || returned - invoked <= ANSWER_MAX);
}

/** Until when a stop of the node explains that an operation was not served. */
function triedUntil({ invoked, returned, class: outcome }: ServedRequest): number {
  const until = Math.min(returned ?? Infinity, invoked + ANSWER_MAX);
  // A node that is down refuses at once, and one that stops leaves nobody knowing: both at the very instant.
  const isSudden = outcome === 'info' ? returned === until : returned === invoked;
  return isSudden ? until + SEEN_LATE_MAX : until;
}

type Stop = { readonly from: number; until: number };

/** The times during which each of these nodes did not run, in order; the last one may go on. */
function stopsOf(nodes: ReadonlySet<string>, intervals: readonly Watched[]): Map<string, Stop[]> {
  const stops = new Map<string, Stop[]>([...nodes].map((node) => [node, []]));
  intervals.forEach(({ from, until, sides }, index) => {
    const running = new Set(sides.flatMap((side) => side.nodes));
    for (const [node, known] of stops) {
      if (running.has(node)) continue;
      const end = index === intervals.length - 1 ? Infinity : until;
      const last = known.at(-1);
      if (last?.until === from) last.until = end;
      else known.push({ from, until: end });
    }
  });
  return stops;
}
