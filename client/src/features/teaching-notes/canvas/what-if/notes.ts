import type { CanvasSetup } from '#shared/boards/canvas/setups.ts';
import {
  isPredicted,
  WHAT_IF_CHOICES,
  WHAT_IFS,
  type PredictedWhatIfId,
  type WhatIfChoice,
} from '#shared/boards/canvas/what-if/records.ts';
import { WHAT_IF_IDS, type WhatIfId } from '#shared/round/what-ifs.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { t as resultText } from '../../../boards/canvas/what-if/messages.ts';
import { whatIfTitle } from '../../../round/what-if-text.ts';
import { afterwards, ask, ifAsked, onlyForYou, reply, say, type Entry } from '../../note-table.ts';
import { t } from './messages.ts';

const PREDICTED = WHAT_IF_IDS.filter(isPredicted);

export type WhatIfFact =
  | WhatIfId
  /** Nothing is broken, and the groups are still as the what-if describes them. */
  | 'premiseHolds'
  /** The run showed what the what-if is meant to show. */
  | 'wasAsExpected'
  /** The first round lacked the change, so the two can be compared. */
  | 'showsChange'
  | 'errorsTookEffect'
  /** The class's commonest wrong prediction. */
  | `predicted.${WhatIfChoice}`;

/** What students ask after each what-if. */
const QUESTIONS: Readonly<Record<PredictedWhatIfId, () => Entry<WhatIfFact>[]>> = {
  'leader-in-minority': () => [ifAsked(t('twoLeaders.question'), t('twoLeaders.answer'), 'wasAsExpected')],
  'leader-in-majority': () => [],
  'equal-sides': () => [ifAsked(t('tieBreak.question'), t('tieBreak.answer'))],
  'fast-clocks': () => [ifAsked(t('sync.question'), t('sync.answer'))],
};

/** The students' questions that the class can also answer by playing. `when`: what must hold after each round. */
export function whatIfQuestions<Fact extends string>(
  when: (after: CanvasSetup['id']) => Fact[],
): Entry<Fact>[] {
  return WHAT_IF_IDS.filter((id) => id !== 'again').map((id) => ({
    kind: 'question',
    question: whatIfTitle(id),
    answer: t(`answer.${id}`),
    whatIf: id,
    when: when(WHAT_IFS[id].after),
  }));
}

export function whatIfPredictionNotes(): Entry<WhatIfFact>[] {
  return [
    ...PREDICTED.map((id) => say(t(`predict.${id}`), id)),
    ...expectedWhatIfAnswer(),
    ...PREDICTED.map((id) => afterwards(t('predict.then'), id)),
  ];
}

export function expectedWhatIfAnswer(): Entry<WhatIfFact>[] {
  return PREDICTED.map((id) => onlyForYou(t(`expected.${id}`), id, 'premiseHolds'));
}

export function whatIfResultNotes(): Entry<WhatIfFact>[] {
  const choices = Object.values(WHAT_IF_CHOICES).flat();
  return [
    ...PREDICTED.map((id) => ask(t(`result.${id}.ask`), t(`result.${id}.answer`), id, 'wasAsExpected')),
    ...PREDICTED.map((id) =>
      say(
        joinSentences(resultText(`why.${id}`), resultText(`takeaway.${id}`)),
        id,
        'wasAsExpected',
        'showsChange',
      ),
    ),
    ...PREDICTED.map((id) => say(resultText(`why.${id}`), id, 'wasAsExpected')),
    ifAsked(t('tookEffect.question'), t('tookEffect.answer'), 'errorsTookEffect'),
    // No what-if expects “a” to be wrong.
    ...choices.flatMap((choice) =>
      choice === 'a' ? [] : reply(t(`reply.${choice}`), `predicted.${choice}` as const, 'wasAsExpected'),
    ),
    ...PREDICTED.flatMap((id) => QUESTIONS[id]().map((entry) => ({ ...entry, when: [id, ...entry.when] }))),
  ];
}
