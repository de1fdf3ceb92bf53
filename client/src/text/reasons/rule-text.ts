import { isServing, type Reason } from '#shared/analysis/review/model.ts';
import { isUnmet, type CountRule, type RoleRule, type Rule } from '#shared/analysis/rules/model.ts';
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
  if (isServing(kind)) return kind === 'stand-in' ? 'both' : 'rule';
  // A leader that is replicating reaches enough replicas, however many are missing.
  if (kind === 'too-few-replicas' && rule.kind === 'role' && rule.role === 'replicating') return 'rule';
  if (isVague(kind)) return isUnmet(rule) || kind === 'unexplained' ? 'rule' : 'both';
  if (rule.kind === 'role') return kind === 'delayed' ? 'both' : 'kind';
  if (rule.kind === 'state') {
    if (rule.state === kind) return 'kind';
    if (rule.state === 'presumed-minority') return 'rule';
    // With too few members, the request fails whatever the network has done to it.
    return kind === 'leader-not-found' || rule.state === 'too-few-members' ? 'rule' : 'both';
  }
  if (kind !== 'no-majority') return 'both';
  return rule.step === 'majority' ? 'kind' : 'rule';
}

/** What a rule demands, and what the request got. `isServed`: the request got its answer under this rule. */
export function ruleSentences(rule: Rule, isServed: boolean): MessagePart[][] {
  const { key } = rule;
  return [...(key === undefined ? [] : [t.parts('secondKey', { key })]), ...demandOf(rule, isServed)];
}

/** What these nodes do for a request that gets to them would be untrue of one that does not. */
const NEEDED_ROLES: Partial<Record<RoleRule['role'], 'masterNeeded' | 'replicaNeeded'>> = {
  master: 'masterNeeded',
  'own-copy': 'replicaNeeded',
  'committed-copy': 'replicaNeeded',
};

function demandOf(rule: Rule, isServed: boolean): MessagePart[][] {
  if (rule.kind === 'count') return [t.parts(`count.${rule.step}`, rule), tallyOf(rule)];
  if (rule.kind === 'state') return [t.parts(`state.${rule.state}`, { needed: 0, ...rule })];
  const { role, node, stopped } = rule;
  if (node === undefined) return [t.parts('role.vacant')];
  return [
    t.parts(`role.${isServed ? role : (NEEDED_ROLES[role] ?? role)}`, {
      node,
      isSecondKey: rule.key !== undefined,
    }),
    ...(stopped === undefined ? [] : [t.parts(`stopped.${stopped}`, { node })]),
  ];
}

/** Whether the counted nodes vote, instead of just answering. */
export function isVote({ step }: CountRule): boolean {
  return step === 'prepare' || step === 'hold';
}

/** Whether more nodes than were needed may have voted yes. */
export function hasSpareVotes({ measure, needed, of }: CountRule): boolean {
  return measure === 'enough' && needed < of;
}

/** A write that changes nothing is committed without a single answer, because the replicas have its value already. */
export function isCommitted({ step, measure }: CountRule): boolean {
  return step === 'commit' && measure === 'enough';
}

function tallyOf(rule: CountRule): MessagePart[] {
  const { have, stored, measure } = rule;
  if (isVote(rule)) return hasSpareVotes(rule) ? t.parts('tally.enoughYes') : t.parts('tally.yes', { have });
  if (isCommitted(rule)) return t.parts('tally.committed');
  if (measure === 'enough' || !isUnmet(rule)) return t.parts('tally.enough');
  // A replica refuses if it has promised a rival.
  if (rule.step === 'paxos') return t.parts('tally.agreed', { have });
  return stored === undefined
    ? t.parts(`tally.${measure}`, { have })
    : t.parts('tally.stored', { have, stored });
}
