// Decides how each request of a run counts for availability in the CAP sense, under which every request to a running
// node must succeed. scorecard.ts adds up the outcomes.

/** An interval in which the same nodes, those in `sides`, were running. Intervals follow each other without gaps. */
type ObservedInterval = {
  readonly from: number;
  readonly until: number;
  readonly sides: readonly { readonly nodes: readonly string[] }[];
};

/** The fields of an operation that show whether its node served it. Times are virtual milliseconds. */
export type ServedRequest = {
  readonly node: string;
  readonly invoked: number;
  /** Null while there is no response. */
  readonly returned: number | null;
  /** Jepsen's outcomes: it succeeded, it definitely had no effect, or (`info`) its effect is unknown. */
  readonly class: 'ok' | 'fail' | 'info';
  /** The request blocks by design, as on a lock, so it is never late. */
  readonly isPatient: boolean;
};

/**
 * How an operation counts. `ok`: it succeeded in time, or despite an outage. `fail` and `info` are as in `class`. A
 * caller that knows the errors moves timeouts to `info`, so that the two count refused and unanswered requests.
 */
export type ServiceOutcome =
  | 'ok'
  | 'fail'
  | 'info'
  /** No successful response within `ANSWER_MAX`, and no error. */
  | 'late'
  /** Still pending and not yet late. It is not counted. */
  | 'open'
  /** No success, and its node was down between the call and `outageDeadline`. Not counted: CAP covers live nodes. */
  | 'down';

/** How long a user waits for a response, in virtual milliseconds: the usual limit of attention (Nielsen, 1993). */
export const ANSWER_MAX = 10_000;

/** How long after a node stops the intervals may first show it, in virtual milliseconds. */
const MAX_OBSERVATION_LAG = 1000;

/**
 * Classifies each operation, in the order given. `intervals`: the observed states of the cluster; before the first, all
 * nodes count as running.
 */
export function servedAs(
  operations: readonly ServedRequest[],
  intervals: readonly ObservedInterval[],
): ServiceOutcome[] {
  const end = operations.reduce(
    (time, { invoked, returned }) => Math.max(time, returned ?? invoked),
    intervals.at(-1)?.until ?? 0,
  );
  const unserved = operations.filter((operation) => !isServed(operation));
  const outages = outagesOf(new Set(unserved.map(({ node }) => node)), intervals);
  return operations.map((operation): ServiceOutcome => {
    if (isServed(operation)) return 'ok';
    const { node, invoked, returned, class: outcome, isPatient } = operation;
    const isStopped = (outages.get(node) ?? []).some(
      ({ from, until }) => from <= outageDeadline(operation) && until > invoked,
    );
    // The node's outage excuses the request. If it succeeded all the same, however late, it counts as served.
    if (isStopped) return outcome === 'ok' && returned !== null ? 'ok' : 'down';
    if (returned !== null && outcome !== 'ok') return outcome;
    return !isPatient && (returned ?? end) - invoked > ANSWER_MAX ? 'late' : 'open';
  });
}

function isServed({ invoked, returned, class: outcome, isPatient }: ServedRequest): boolean {
  return outcome === 'ok' && returned !== null && (isPatient || returned - invoked <= ANSWER_MAX);
}

/** The latest time at which an outage of the node can begin and still explain the unserved request. */
function outageDeadline({ invoked, returned, class: outcome }: ServedRequest): number {
  const until = Math.min(returned ?? Infinity, invoked + ANSWER_MAX);
  // An instant rejection or an unknown outcome may be caused by an outage that is only observed slightly later.
  const isSudden = outcome === 'info' ? returned === until : returned === invoked;
  return isSudden ? until + MAX_OBSERVATION_LAG : until;
}

type Outage = { readonly from: number; until: number };

/** The outages of each of these nodes, in order. The last one may be open-ended. */
function outagesOf(
  nodes: ReadonlySet<string>,
  intervals: readonly ObservedInterval[],
): Map<string, Outage[]> {
  const outages = new Map<string, Outage[]>([...nodes].map((node) => [node, []]));
  intervals.forEach(({ from, until, sides }, index) => {
    const running = new Set(sides.flatMap((side) => side.nodes));
    for (const [node, known] of outages) {
      if (running.has(node)) continue;
      const end = index === intervals.length - 1 ? Infinity : until;
      const last = known.at(-1);
      if (last?.until === from) last.until = end;
      else known.push({ from, until: end });
    }
  });
  return outages;
}
