import type { Journey } from '#shared/analysis/journey/model.ts';
import { t } from '../../slow-motion/messages.ts';
import { stepTextsOf } from '../../slow-motion/step-text.ts';
import type { Note, StoryStep } from '../step.ts';

/** A journey's sentences as one step of a saved story. */
export function journeyStep(journey: Journey): StoryStep {
  const notes = stepTextsOf(journey, journey.requests.own.node).map(
    ({ text, term, detail }, index): Note => ({
      kind: 'own',
      text: [
        { text: `${index + 1}. ${text} `, isBold: true, isName: false },
        { text: term === undefined ? detail : `${term} ${detail}`, isBold: false, isName: false },
      ],
    }),
  );
  return { key: 'slow-motion', entrance: 'step', heading: t('title'), notes };
}
