import { isServing, type Reason } from '#shared/analysis/review/model.ts';
import {
  isUnmet,
  type CountRule,
  type RoleRule,
  type Rule,
  type StateRule,
} from '#shared/analysis/rules/model.ts';
import type { MessagePart } from '#shared/text/message-types.ts';
import { t } from './messages.ts';

/** These kinds say only that something was missing. A rule that was not met says what. */
const VAGUE_KINDS: readonly Reason['kind'][] = [
  'no-route-to-owner',
  'other-replica',
  'unreachable-server',
  'too-few-replicas',
  'interrupted',
  'unexplained',
];

export function isVague(kind: Reason['kind']): boolean {
  return VAGUE_KINDS.includes(kind);
}

/** Which to put into words: a reason's `kind`, its `rule`, or `both`. */
export function wordingOf({ kind, rule }: Reason): 'kind' | 'rule' | 'both' {
  if (rule === undefined) return 'kind';
  if (isServing(kind)) return kind === 'stand-in' && rule.kind === 'role' ? 'both' : 'rule';
  // A leader that reaches enough nodes is not held up by the missing ones, and may be waiting for anything.
  if (rule.kind === 'role' && rule.role === 'replicating' && isVague(kind))
    return kind === 'too-few-replicas' ? 'rule' : 'kind';
  if (isVague(kind)) return isUnmet(rule) || kind === 'unexplained' ? 'rule' : 'both';
  if (rule.kind === 'role') return kind === 'delayed' ? 'both' : 'kind';
  if (rule.kind === 'state') {
    if (kind === 'down') return 'kind';
    // A state is the whole reason, unless the network has brought it about.
    const isCaused = kind === 'delayed' || rule.state === 'out-of-touch' || rule.state === 'timed-out';
    return isCaused && kind !== 'leader-not-found' ? 'both' : 'rule';
  }
  return kind === 'no-majority' ? 'rule' : 'both';
}

/** What a rule demands, without the counts that the request got. `isServed`: the request got its answer under it. */
export function ruleSentences(rule: Rule, isServed: boolean): MessagePart[][] {
  // A count that was met reads the same for both keys of a transfer.
  const key = isServed && rule.kind === 'count' ? undefined : rule.key;
  return [...(key === undefined ? [] : [t.parts('secondKey', { key })]), ...demandOf(rule, isServed)];
}

function demandOf(rule: Rule, isServed: boolean): MessagePart[][] {
  if (rule.kind === 'role') return roleSentences(rule, isServed);
  if (rule.kind === 'count')
    return [
      ...thresholdSentences(rule),
      ...(rule.hasStandIns ? [t.parts(isUnmet(rule) ? 'standIns.tooFew' : 'standIns')] : []),
      ...(isServed && isUnmet(rule) ? [t.parts('servedAnyway')] : []),
    ];
  if (!('needed' in rule)) return [t.parts(`state.${rule.state}`, rule)];
  if (rule.state === 'too-few-members' || isImpossible(rule)) return [t.parts('state.too-few-members')];
  return [...thresholdSentences(rule), t.parts(`state.${rule.state}`, rule)];
}

type Threshold = CountRule | Extract<StateRule, { needed: number }>;

function isImpossible({ needed, of = needed }: Threshold): boolean {
  return needed > of;
}

function thresholdSentences(rule: Threshold): MessagePart[][] {
  const { step = 'any', node, needed, of = needed, option } = rule;
  if (isImpossible(rule)) return [t.parts('state.too-few-members')];
  const isBeforeWrite = rule.kind === 'count' && rule.isBeforeWrite === true;
  // A master that refuses for lack of replicas would not have waited for them.
  const isStandby = rule.kind === 'state' && rule.state === 'too-few-up' && step === 'backups';
  return [
    t.parts(`count.${isBeforeWrite ? 'readFirst' : isStandby ? 'standby' : step}`, { node, needed, of }),
    ...(option === undefined ? [] : [t.parts('option', { option })]),
  ];
}

/** What these nodes do for a request that gets to them would be untrue of one that does not. */
const NEEDED_ROLES: Partial<Record<RoleRule['role'], 'masterNeeded' | 'replicaNeeded'>> = {
  master: 'masterNeeded',
  'own-copy': 'replicaNeeded',
  'committed-copy': 'replicaNeeded',
};

function roleSentences({ role, node, stopped }: RoleRule, isServed: boolean): MessagePart[][] {
  if (node === undefined) return [t.parts('role.vacant')];
  return [
    t.parts(`role.${isServed ? role : (NEEDED_ROLES[role] ?? role)}`, { node }),
    ...(stopped === undefined ? [] : [t.parts(`stopped.${stopped}`, { node })]),
  ];
}

/** Whether the counted nodes vote, instead of just answering. */
export function isVote({ step }: CountRule): boolean {
  return step === 'prepare' || step === 'hold';
}

/** A write that changes nothing is committed without a single answer, because the replicas have its value already. */
export function isCommitted({ step, measure }: CountRule): boolean {
  return (step === 'commit' || step === 'regions') && measure === 'enough';
}

/** What a request got of a count that it missed, for a screen without the rule's badge. */
export function tallySentences(rule: Rule): MessagePart[][] {
  if (rule.kind !== 'count' || !isUnmet(rule)) return [];
  const { have, stored, measure, step } = rule;
  if (isVote(rule) || step === 'paxos') return [t.parts('tally.agreed', { have })];
  if (stored !== undefined) return [t.parts('tally.stored', { have, stored })];
  return [t.parts(measure === 'reachable' ? 'tally.reachable' : 'tally.answered', { have })];
}
