import type { Journey } from '#shared/analysis/journey/model.ts';
import { STEP_MS } from '#shared/wire/slow-motion.ts';
import type { HeadlineText } from '../round/headline.ts';
import { stepTextsOf } from './step-text.ts';

const WORDS_PER_SECOND = 4;
/** The class needs a moment to notice that the step has changed. Real milliseconds. */
const NOTICE_MS = 1000;
/** Chinese has no spaces, and its words have about this many characters. */
const CHARACTERS_PER_WORD = 1.5;
const HAN_CHARACTER = /\p{Script=Han}/gu;

/** How long the wall stays on each step, in the page's language. Real milliseconds. */
export function readingTimesOf(journey: Journey): number[] {
  return stepTextsOf(journey).map(readingTimeOf);
}

export function readingTimeOf({ text, term = '', detail }: HeadlineText): number {
  const whole = `${text} ${term} ${detail}`;
  const characters = whole.match(HAN_CHARACTER)?.length ?? 0;
  const spacedWords = whole.replace(HAN_CHARACTER, ' ').match(/[\p{L}\d]\S*/gu)?.length ?? 0;
  const words = spacedWords + characters / CHARACTERS_PER_WORD;
  const ms = NOTICE_MS + Math.ceil((1000 * words) / WORDS_PER_SECOND);
  return Math.min(STEP_MS.max, Math.max(STEP_MS.usual, ms));
}
