import { MERGE_RULES } from '#shared/boards/canvas/merge/model.ts';
import type { VoteSubject } from '#shared/boards/canvas/votes.ts';
import { CANVAS_SETUPS } from '#shared/boards/canvas/setups.ts';
import { t as comparisonText } from './comparison/messages.ts';
import { t as mergeText } from './merge/messages.ts';

/** A vote's question and choices, in place of its stored English text. */
export function voteTexts(about: VoteSubject): { text: string; choices: string[] } {
  if (about === 'merge-rule')
    return { text: mergeText('ruleQuestion'), choices: MERGE_RULES.map((rule) => mergeText(`rule.${rule}`)) };
  return {
    text: comparisonText(`question.${about}`),
    choices: CANVAS_SETUPS.map(({ system }) => comparisonText(`policy.${system}`)),
  };
}
