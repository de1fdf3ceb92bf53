import type { FrameHeadlineText } from '../../frame/frame-headline.ts';
import type { StoryStep } from '../../story/step.ts';

/** The frame has room for two lines of this many letters. */
const SENTENCE_MAX = 170;

/** Moves a step's heading into the frame, and the note that explains it. `rest` is what remains for the picture's side. */
export function splitStep(step: StoryStep): {
  readonly headline: FrameHeadlineText;
  readonly rest: StoryStep;
} {
  const { heading, tone = 'info', term, notes, figure } = step;
  const [note, ...others] = notes;
  const text =
    typeof note?.text === 'string' && note.textScope?.language === step.textScope?.language ? note.text : '';
  const isItsSentence = figure !== undefined && (others.length === 0 || term !== undefined);
  const detail = isItsSentence && text.length <= SENTENCE_MAX ? text : '';
  return {
    headline: {
      text: heading,
      tone: tone === 'plain' ? 'info' : tone,
      term: term ?? '',
      detail,
      textScope: step.textScope,
    },
    rest: detail === '' ? step : { ...step, notes: others },
  };
}
