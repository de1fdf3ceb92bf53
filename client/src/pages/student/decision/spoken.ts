import { describeDamage } from '#shared/analysis/damage.ts';
import type { OwnRound, SeenMove } from '#shared/teaching/decisions/decision-view.ts';
import { teamWords } from '../../../features/decisions/words.ts';
import { wordDecision } from '../../../text/decisions.ts';
import { turnWords as t } from './words.ts';

/** `You sold 2A. Ada got a ticket.` */
export function moveSentence(move: SeenMove): string {
  const { deed, effect } = wordDecision(move, move.node).option(move.option);
  return `${t.did(move.by === 'student' ? t.you : t.rule, deed)} ${effect}`;
}

/** A debrief for a screen reader: the team's score, and the damage that the student had a part in. */
export function spokenRound({ label, team: { score, labels }, moves }: OwnRound): string {
  const counts = (['ok', 'fail', 'damage'] as const).map((count) => `${labels[count]}: ${score[count]}.`);
  const points =
    score.points === undefined ? [] : [`${teamWords.points}: ${teamWords.signed(score.points)}.`];
  const damage = new Set(moves.flatMap(({ caused, nearby }) => [...caused, ...nearby].map(describeDamage)));
  return [`${label}.`, ...counts, ...points, ...damage].join(' ');
}
