import type { Headline } from '#shared/analysis/situation.ts';
import { namedWrites } from '#shared/wire/act-result.ts';
import type { ActClusterSummary } from '#shared/wire/classroom.ts';
import type { ClusterOutcome, Tone } from '../headline/headline-style.ts';
import { t } from '../messages.ts';
import { clusterNames } from '../names.ts';

type Summary = NonNullable<ActClusterSummary['summary']>;

/** In the order in which a sentence names them. */
const SENTENCE_ORDER = ['lost', 'conflicts', 'split-brain', 'refused', 'unanswered', 'no-quorum'] as const;
/** Clusters that nobody can write to now. */
const SHUT: ReadonlySet<Headline> = new Set(['no-quorum', 'down', 'electing']);

/** An outcome that several clusters share, as part of a sentence. */
type OutcomeGroup = {
  readonly outcome: ClusterOutcome;
  readonly subject: string;
  /** How many clusters the subject stands for. */
  readonly count: number;
};

export function clusterOutcomeOf({ summary }: ActClusterSummary): ClusterOutcome {
  if (summary === null) return 'unseen';
  const { headline, conflicts, writes } = summary;
  if (writes.lost > 0) return 'lost';
  if (conflicts > 0) return 'conflicts';
  if (headline === 'split-brain') return 'split-brain';
  const { refused, unanswered } = namedWrites(writes);
  if (refused + unanswered > 0) return refused >= unanswered ? 'refused' : 'unanswered';
  if (SHUT.has(headline)) return 'no-quorum';
  return writes.ok > 0 ? 'ok' : 'ready';
}

export function toneOf(outcome: ClusterOutcome): Tone | null {
  switch (outcome) {
    case 'lost':
    case 'split-brain':
      return 'fail';
    case 'ok':
      return 'ok';
    case 'ready':
    case 'unseen':
      return null;
    default:
      return 'info';
  }
}

/** The outcome in a word or two, with its count, for a thumbnail. */
export function outcomeText(cluster: ActClusterSummary): string {
  const { summary } = cluster;
  const outcome = clusterOutcomeOf(cluster);
  if (summary === null) return '…';
  switch (outcome) {
    case 'lost':
      return t('count.lost', { count: summary.writes.lost });
    case 'conflicts':
      return t('conflicts', { count: summary.conflicts });
    case 'ok':
    case 'refused':
    case 'unanswered':
      return t(`count.${outcome}`, { count: namedWrites(summary.writes)[outcome] });
    default:
      return isUneven(summary) ? t('cut') : t(`state.${summary.headline}`);
  }
}

/** True where one word for the best side would hide those who are cut off from it. */
export function isUneven({ headline, sides }: Summary): boolean {
  return sides.length > 1 && (headline === 'quorum' || headline === 'serving');
}

/** All clusters in one sentence: `14 clusters lost writes, 6 had refused writes`. Those of which nothing bad is known go unsaid. */
function totalsOf(clusters: readonly ActClusterSummary[]): readonly OutcomeGroup[] {
  const outcomes = clusters.map(clusterOutcomeOf);
  const outcomeGroups: OutcomeGroup[] = [];
  for (const outcome of SENTENCE_ORDER) {
    const count = outcomes.filter((one) => one === outcome).length;
    if (count === 0) continue;
    const subject = outcomeGroups.length === 0 ? t('clusters', { count }) : String(count);
    outcomeGroups.push({ outcome, subject, count });
  }
  if (outcomeGroups.length > 0) return outcomeGroups;
  const outcome = outcomes.includes('ok') ? 'ok' : 'ready';
  return [{ outcome, subject: t('clusters', { count: clusters.length }), count: clusters.length }];
}

/** The headline above several clusters. Two are named, and more are counted. */
export function outcomesHeadline(clusters: readonly ActClusterSummary[]): string {
  const groups = clusters.length === 2 ? namedOutcomesOf(clusters) : totalsOf(clusters);
  return groups.map(({ outcome, subject, count }) => t(`outcome.${outcome}`, { subject, count })).join(', ');
}

function namedOutcomesOf(clusters: readonly ActClusterSummary[]): OutcomeGroup[] {
  const names = clusterNames(clusters);
  return clusters.map((cluster, index) => ({
    outcome: clusterOutcomeOf(cluster),
    subject: names[index] ?? '',
    count: 1,
  }));
}
