import type { Premise } from '#shared/boards/canvas/prediction.ts';
import {
  isPredicted,
  WHAT_IF_CHOICES,
  WHAT_IFS,
  type PredictedWhatIfId,
} from '#shared/boards/canvas/what-if/records.ts';
import type { WhatIfId } from '#shared/round/what-ifs.ts';
import { t } from './canvas-prediction/messages.ts';
import { premiseStatements, ruleSentences } from './stroke-rule/rule-statements.ts';

export type WhatIfTexts = {
  /** One sentence each. The last says what has changed. */
  readonly rule: readonly string[];
  readonly question: string;
  readonly choices: readonly string[];
};

/** What a prediction states: the rule, if the usual one no longer holds, and then the change. */
const GIVEN: Readonly<Record<PredictedWhatIfId, () => string[]>> = {
  'leader-in-minority': () => [t('given.leader-in-minority')],
  'leader-in-majority': () => [t('given.leader-in-majority')],
  'equal-sides': () => [t('given.equal-sides')],
  'fast-clocks': () => [t('given.timestamps'), t('given.latest-wins'), t('given.fast-clocks')],
};

/** The words of a what-if's prediction. Null if it has none. */
export function whatIfTexts(id: WhatIfId, premise: Premise | null): WhatIfTexts | null {
  if (!isPredicted(id)) return null;
  const { keepsRule, prediction } = WHAT_IFS[id];
  const usualRule = keepsRule && premise !== null ? ruleSentences(premiseStatements(premise)) : [];
  return {
    rule: [...usualRule, ...GIVEN[id]()],
    question: t(`question.${prediction.question}`),
    choices: WHAT_IF_CHOICES[prediction.question].map((choice) => t(`choice.${choice}`)),
  };
}
