import type { SideView, SituationView } from '#shared/analysis/sides.ts';
import { t } from './messages.ts';

/** A shorter wait is over before anybody has read of it. Virtual milliseconds. */
const NOTABLE_WAIT_MS = 1000;

/** A situation in a sentence; after a heal, with the reason why nothing has changed yet. */
export function situationText(situation: SituationView): string {
  const { late } = situation;
  const state = stateText(situation);
  if (late === null || late.retryIn < NOTABLE_WAIT_MS) return state;
  return `${state} ${t('late', { messages: late.messages, seconds: Math.ceil(late.retryIn / 1000) })}`;
}

function stateText(situation: SituationView): string {
  const { headline, sides } = situation;
  if (headline === 'split-brain' || headline === 'healing' || headline === 'conflicts')
    return t(`situation.${headline}`, situation);
  const side = sides.find(({ state }) => state === headline);
  return side === undefined ? t('situation.down') : sideStateText(side);
}

/** What a side can do, from the engine's enumerated fields. The engine's own sentence is English only. */
export function sideStateText({ state, leader, votes, unreachableLeader }: SideView): string {
  if (unreachableLeader !== undefined) return t('stranded', { leader: unreachableLeader });
  if (votes !== null && (state === 'quorum' || state === 'no-quorum' || state === 'electing')) {
    const needed = Math.floor(votes.of / 2) + 1;
    return t(`votes.${state}`, { ...votes, needed, leader: leader ?? '' });
  }
  return state === 'quorum' && leader !== null ? t('sideWithLeader', { leader }) : t(`side.${state}`);
}
