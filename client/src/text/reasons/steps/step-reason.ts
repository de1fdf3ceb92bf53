import { isServing, type Reason } from '#shared/analysis/review/model.ts';
import { isUnmet, majorityOf, type Rule } from '#shared/analysis/rules/model.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { isVague, ruleSentences, wordingOf } from '../rule-text.ts';
import { t } from './messages.ts';

export type ReasonText = { readonly term?: string; readonly detail: string };

/** Why a request is held up, or how it gets through. `client`: the name of its node. */
export function reasonText(reason: Reason, client: string): ReasonText {
  const { kind, rule } = reason;
  const [byKind, wording] = [kindText(reason, client), wordingOf(reason)];
  if (rule === undefined || wording === 'kind') return byKind;
  const sentences = ruleSentences(rule, isServing(kind)).map((parts) =>
    parts.map(({ text }) => text).join(''),
  );
  const detail = joinSentences(...sentences, wording === 'both' && byKind.detail);
  const isOwner =
    rule.kind === 'role' && ['only-copy', 'master', 'region-server', 'resource'].includes(rule.role);
  const term = ruleTerm(rule) ?? (isOwner || !isVague(kind) ? byKind.term : undefined);
  return { ...(term !== undefined && { term }), detail };
}

function ruleTerm(rule: Rule): string | undefined {
  if (rule.kind === 'role') return undefined;
  if (rule.kind === 'state' && rule.state === 'presumed-minority') return t('term.no-majority');
  if (rule.kind === 'state')
    return rule.state === 'in-doubt' ? t('term.in-doubt') : 'needed' in rule ? t('term.replicas') : undefined;
  if (rule.step === 'prepare') return t('term.prepare');
  if (!isUnmet(rule)) return undefined;
  const lacksMajority =
    rule.measure === 'reachable' && rule.step !== 'backups' && rule.needed === majorityOf(rule.of);
  return t(lacksMajority ? 'term.no-majority' : 'term.replicas');
}

function kindText(reason: Reason, client: string): ReasonText {
  const { kind, votes, replicas } = reason;
  const [leader = '', server = ''] = [reason.leader, reason.server];
  const node = reason.server ?? client;
  switch (kind) {
    case 'no-majority': {
      const counted = votes && t('why.no-majority', { ...votes, node, needed: majorityOf(votes.of) });
      const unreached = reason.leader && t('why.leaderOutOfReach', { leader });
      return { term: t(`term.${kind}`), detail: joinSentences(...[unreached ?? [], counted ?? []].flat()) };
    }
    case 'too-few-replicas':
      return {
        term: t(replicas?.here === 0 ? 'term.no-replica' : 'term.replicas'),
        detail: replicas ? t('why.replicas', replicas) : t(`why.${kind}`),
      };
    case 'no-route-to-leader':
      return { detail: t('why.leaderOutOfReach', { leader }) };
    case 'ignored-votes':
      return { term: t(`term.${kind}`), detail: t(`why.${kind}`, { leader }) };
    case 'electing':
      return leader === ''
        ? { term: t(`term.${kind}`), detail: t(`why.${kind}`) }
        : { detail: t('why.noSuccessor', { leader }) };
    case 'old-leader':
      return { term: t(`term.${kind}`), detail: t(`why.${kind}`, { leader, server }) };
    case 'uncovered-slots':
      return { term: t(`term.${kind}`), detail: t(`why.${kind}`, { node }) };
    case 'no-route-to-owner':
      return { term: t(`term.${kind}`), detail: t(`why.${kind}`, { server }) };
    case 'unreachable-server':
    case 'other-replica':
      return { detail: t(`why.${kind}`, { server }) };
    case 'leader-not-found':
    case 'followed':
      return { detail: t(`why.${kind}`, { leader }) };
    case 'led':
      return { detail: votes ? t('why.ledVoters', { ...votes, node }) : t('why.led', { node }) };
    case 'down':
    case 'alone':
    case 'own-node':
      return { detail: t(`why.${kind}`, { node }) };
    case 'interrupted':
    case 'delayed':
    case 'stand-in':
    case 'reached':
      return { detail: t(`why.${kind}`) };
    default:
      return { detail: '' };
  }
}
