import * as v from 'valibot';

/*
 * The rule that decided a request's answer: a count, a state or a role. There is none for a student's program, or for
 * a request whose rule is not known, such as a `watch`.
 */

const Count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** Only if the rule applied to the second key of a transfer. */
const key = v.optional(v.string());

/** What the nodes are counted for. */
const COUNTED_STEPS = [
  'write',
  'read',
  'primaries',
  'paxos',
  'backups',
  'commit',
  'confirm-leader',
  'majority',
  'masters',
  'prepare',
  'hold',
  'regions',
] as const;

/** The option or setting that set `needed`, where the request's other options suggest another number. */
const option = v.optional(v.string());

/** `node` needed `needed` of `of` nodes for a step. */
const CountRule = v.strictObject({
  kind: v.literal('count'),
  key,
  step: v.picklist(COUNTED_STEPS),
  /** The node that counts. */
  node: v.string(),
  needed: Count,
  of: Count,
  have: Count,
  /**
   * What `have` counts: the nodes that `answered`, or those `reachable` from a leader, whose log is acknowledged as a
   * whole. `enough`: the request got what it needed, and later answers were not counted.
   */
  measure: v.picklist(['answered', 'reachable', 'enough']),
  /** How many got a write, if some of them did not answer. */
  stored: v.optional(Count),
  option,
  /** Nodes that are not among the key's replicas were asked in their place, and count. */
  hasStandIns: v.optional(v.literal(true)),
  /** The step is a read that the request makes before it writes. */
  isBeforeWrite: v.optional(v.literal(true)),
});
export type CountRule = v.InferOutput<typeof CountRule>;

const STATES = [
  'down',
  'in-doubt',
  'voted-no',
  'sold',
  'conflict',
  'invalid',
  'read-only',
  'uncovered-slots',
  'presumed-minority',
  'out-of-touch',
  'reconnecting',
  'misrouted',
  'not-located',
  'unassigned',
  'replicas-differ',
  'lock-held',
  'lock-not-held',
  'stale-token',
  'condition-failed',
  'catching-up',
  'no-secondary',
] as const;

/** The node cannot get the `needed` answers: too many replicas count as down, too few exist, or time has run out. */
const SHORTAGES = ['too-few-up', 'too-few-members', 'timed-out'] as const;

/** `node` was in this state. With `lock-held`, it is the node whose client holds the lock. */
const StateRule = v.variant('state', [
  v.strictObject({ kind: v.literal('state'), key, state: v.picklist(STATES), node: v.string() }),
  v.strictObject({
    kind: v.literal('state'),
    key,
    state: v.picklist(SHORTAGES),
    node: v.string(),
    needed: Count,
    /** As in a count, where they are known. */
    step: v.optional(v.picklist(COUNTED_STEPS)),
    of: v.optional(Count),
    option,
  }),
]);
export type StateRule = v.InferOutput<typeof StateRule>;

const ROLES = [
  'own-copy',
  'committed-copy',
  'first-copy',
  'outbox',
  'any-node',
  'unopposed',
  'only-copy',
  'leader',
  'replicating',
  'leaseholder',
  'session',
  'master',
  'coordinator',
  'region-server',
  'logging-server',
  'log-writer',
  'zookeeper',
  'resource',
  'lock-service',
] as const;

/** The request depended on the node with this role. */
const RoleRule = v.strictObject({
  kind: v.literal('role'),
  key,
  role: v.picklist(ROLES),
  /** Missing if no node is known to have the role. */
  node: v.optional(v.string()),
  /** The message that did not arrive: the request to that node, or its reply. */
  stopped: v.optional(v.picklist(['request', 'reply'])),
});
export type RoleRule = v.InferOutput<typeof RoleRule>;

export const Rule = v.variant('kind', [CountRule, StateRule, RoleRule]);
export type Rule = v.InferOutput<typeof Rule>;

/** Whether the rule stood in the request's way. */
export function isUnmet(rule: Rule): boolean {
  if (rule.kind === 'count') return rule.have < rule.needed;
  return rule.kind === 'state' || rule.node === undefined || rule.stopped !== undefined;
}

/** Whether the request is kept out by a lock that another client or transaction holds. */
export function isLockedOut(rule: Rule | null): boolean {
  return rule?.kind === 'state' && (rule.state === 'in-doubt' || rule.state === 'lock-held');
}

/** Whether the rule is that of a read. Many writes read the key first. */
export function isReading(rule: Rule): boolean {
  return rule.kind === 'count'
    ? rule.step === 'read'
    : rule.kind === 'state' && rule.state === 'replicas-differ';
}

export function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1;
}
