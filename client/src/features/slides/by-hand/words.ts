import type { RoundScore, ScoreLabels } from '#shared/teaching/decisions/decision-view.ts';
import type { ShownCluster } from '#shared/teaching/slide.ts';
import { moveText } from '../../../text/decisions.ts';
import { counted } from '../../../text/format.ts';
import { teamWords } from '../../decisions/words.ts';

/** Text on the slides about decisions by hand. They name nodes, never people. */
export const roundWords = {
  decide: 'Decide on your phone. You know only what your node knows.',
  over: 'The round is over.',
  deciding: 'deciding',
  progress: (share: number): string => `${Math.round(100 * share)}% of the round`,
  finishedClusters: (finished: number, of: number): string => `${finished} of ${of} teams have finished`,

  loading: 'Replaying the round…',
  replayFailed: 'Couldn’t replay this round. You can continue with the lesson.',
  shown: ({ shown, clusters }: ShownCluster): string => (clusters > 1 ? teamWords.team(shown) : ''),
  inClass: (count: number): string => `(class: ${count})`,
  noDamage: ({ fail }: RoundScore, labels: ScoreLabels): string =>
    fail === 0 ? 'No damage this time.' : `No damage, but there was a price. ${labels.fail}: ${fail}.`,
  move: moveText,
  byRule: 'The nodes’ rule allowed that.',
  moreDamage: (count: number): string => `(${counted(count, { one: 'more case', other: 'more cases' })})`,

  saw: (node: string): string => `What ${node} saw`,
  truth: 'What was really going on',
  chosen: 'chosen',
  noMoment: 'No node had anything to decide.',

  yourTeams: (clusters: number): string => (clusters === 1 ? 'Your team' : 'Teams, by initial'),
  ideal: 'ideal',
  point: (who: string, { ok, damage }: RoundScore, labels: ScoreLabels): string =>
    `${who}: ${labels.ok} ${ok}, ${labels.damage} ${damage}.`,
  total: 'Total',
  best: 'best',
  bestOf: (shown: number, teams: number): string =>
    `The top ${shown} of ${teams} teams. Your phone has your total.`,
} as const;
