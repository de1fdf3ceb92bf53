import type { RoleRule, Rule, StateRule } from '#shared/analysis/rules/model.ts';
import { isCommitted, isVote } from '../rule-text.ts';
import { t } from './messages.ts';

const STATE_BADGES = {
  down: 'down',
  'in-doubt': 'in-doubt',
  'voted-no': 'voted-no',
  sold: 'refuses',
  conflict: 'refuses',
  invalid: 'refuses',
  'read-only': 'read-only',
  'uncovered-slots': 'refuses',
  'presumed-minority': 'refuses',
  'out-of-touch': 'searching',
  reconnecting: 'searching',
  misrouted: 'misrouted',
  'not-located': 'searching',
  unassigned: 'searching',
  'replicas-differ': 'replicas-differ',
  'lock-held': 'lock-held',
  'lock-not-held': 'refuses',
  'stale-token': 'refuses',
  'condition-failed': 'refuses',
  'catching-up': 'catching-up',
  'no-secondary': 'searching',
  'too-few-up': 'shortage',
  'too-few-members': 'shortage',
  'timed-out': 'timed-out',
} as const satisfies Record<StateRule['state'], string>;

const ROLE_BADGES = {
  'own-copy': 'alone',
  'committed-copy': 'committed-copy',
  'first-copy': 'alone',
  outbox: 'alone',
  'any-node': 'coordinator',
  unopposed: 'coordinator',
  'only-copy': 'only-copy',
  leader: 'leader',
  replicating: 'leader',
  leaseholder: 'leader',
  session: 'alone',
  master: 'master',
  coordinator: 'coordinator',
  'region-server': 'region-server',
  'logging-server': 'region-server',
  'log-writer': 'log-writer',
  zookeeper: 'zookeeper',
  resource: 'only-copy',
  'lock-service': 'lock-service',
} as const satisfies Record<RoleRule['role'], string>;

/** A rule in a few words, for a picture. */
export function badgeText(rule: Rule): string {
  if (rule.kind === 'state') return t(`badge.${STATE_BADGES[rule.state]}`, { needed: 0, ...rule });
  if (rule.kind === 'role')
    return rule.node === undefined
      ? t('badge.vacant')
      : t(`badge.${ROLE_BADGES[rule.role]}`, { node: rule.node });
  const { needed, have, stored, measure } = rule;
  if (isVote(rule) && (measure !== 'enough' || needed === rule.of)) return t('badge.yes', { needed, have });
  if (isCommitted(rule)) return t('badge.committed', { needed });
  if (measure === 'enough') return t('badge.enough', { needed });
  if (rule.step === 'paxos') return t('badge.yes', { needed, have });
  if (stored !== undefined) return t('badge.stored', { needed, have, stored });
  return t(measure === 'reachable' ? 'badge.reachable' : 'badge.answered', { needed, have });
}
