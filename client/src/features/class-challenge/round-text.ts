import { CLASS_NODES, type ChallengeRound, type Score } from '#shared/challenges/class/round.ts';
import { requestCount } from '#shared/challenges/class/round-schedule.ts';
import { t } from './messages.ts';

export function partitionText({ cutOff }: ChallengeRound): string {
  if (cutOff.length === 0) return t('noPartition');
  const others = CLASS_NODES.filter((node) => !cutOff.includes(node));
  return t('partition', { cutOff: cutOff.join(', '), others: others.join(', ') });
}

export function scoreText(round: ChallengeRound, { answered, staleReads }: Score): string {
  return t('score', { answered, requests: requestCount(round), staleReads });
}
