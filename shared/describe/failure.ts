/** What an error tells the client. It does not say whether the request took effect: `outcomeOf` does. */
export type FailureCause =
  | 'timeout'
  | 'unreachable'
  | 'disconnected'
  | 'no-quorum'
  | 'leader-changed'
  | 'server-error'
  | 'conflict'
  | 'locked'
  | 'vote-timeout'
  | 'aborted'
  | 'taken'
  | 'sold-out'
  | 'insufficient-funds'
  | 'half-done'
  | 'refused';

export type Failure = {
  readonly cause: FailureCause;
  /** Who has the seat or lock, if the cause is `taken`. */
  readonly holder: string | null;
};

const TAKEN = /^(?:taken|held) by (.+)/s;

/** Released engines report errors only as text. The first pattern that matches gives the cause. */
const PATTERNS: readonly (readonly [FailureCause, RegExp])[] = [
  // These errors quote keys and values, which may contain any word of the later patterns.
  ['half-done', /^taken from .+, not given to /],
  ['sold-out', /^sold out: /],
  ['insufficient-funds', /^insufficient funds: /],
  ['disconnected', /^KeeperErrorCode = ConnectionLoss/],
  [
    'conflict',
    /^(KeeperErrorCode = BadVersion|(Plan [\w :]+:: )?E11000|Unresolved versions)|others were faster \d+ times$/,
  ],
  ['refused', /^(KeeperErrorCode|You do not own|Plan executor|\{precondition)|is not a whole number$/],

  // Despite their wording, these timeouts are replies: the server gave up and rolled back.
  ['locked', /^Lock wait timeout|NOWAIT|seat is held/],
  ['vote-timeout', /^XA_RBTIMEOUT/],
  ['aborted', /^XA_RBROLLBACK/],

  ['timeout', /time[d ]*out|deadline|time limit|^no answer|Did not get replies/i],
  [
    'unreachable',
    /connection refused|ECONNREFUSED|(can't|failed to) connect|no host was tried|not reachable|respond to ping|attempts left|RetriesExhausted|No available bootstrap|nodedown|gossip with|checking out socket/i,
  ],
  [
    'disconnected',
    /connection.*(reset|closed|lost)|(lost|closed the) connection|hang up|end of stream|EOF$|Broken pipe|server stopped/i,
  ],
  ['leader-changed', /leader changed|stepped down|^UNBLOCKED/],
  [
    'no-quorum',
    /quorum (not reached|check failed)|not a quorum|guarantee consistency|required,? but only|nodes up in preference|value unsatisfied|insufficient_vnodes|data-bearing|^NOREPLICAS|^No master node|^etcdserver: no leader$/i,
  ],
  ['conflict', /^(409 |ConditionalCheckFailed|ReplicatedWriteConflict)|is obsolete/],
  ['server-error', /^(500 |InternalServerError)/],
];

const UP_FRONT = /healthy=\d|^Not enough replica available|nodes up in preference|^NOREPLICAS/;

/** The server took too many replicas for down, and refused without asking them. */
export function isRefusedUpFront(error: string): boolean {
  return UP_FRONT.test(error);
}

export function failureOf(error: string): Failure {
  const holder = TAKEN.exec(error)?.[1];
  if (holder !== undefined) return { cause: 'taken', holder };
  return { cause: PATTERNS.find(([, pattern]) => pattern.test(error))?.[0] ?? 'refused', holder: null };
}
