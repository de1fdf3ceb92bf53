import { widthOf } from '#shared/text/width.ts';
import type { FrameHeadlineText } from '../frame/frame-headline.ts';
import { sentencesOf } from './sentences.ts';

/** About this many characters fit the headline's one line at its full size. */
export const LINE_CHARACTERS = 42;

/** This much of an explanation fits the two lines under a headline. */
const REASON_CHARACTERS_MAX = 170;

/** A caption's first sentence is its headline. */
export function captionHeadline(caption: string): FrameHeadlineText {
  if (widthOf(caption) <= LINE_CHARACTERS) return { text: caption };
  const [first = '', ...others] = sentencesOf(caption);
  return { text: first.trim(), detail: others.join('') };
}

/** Stands in for a result's caption: the first sentences of its explanation, as many as fit, and at least one. */
export function reasonFrom(explanation: string): string {
  let reason = '';
  for (const sentence of sentencesOf(explanation)) {
    if (reason !== '' && widthOf((reason + sentence).trim()) > REASON_CHARACTERS_MAX) break;
    reason += sentence;
  }
  return reason.trim();
}

/** An answer above its reason. Without a reason, it is split like a caption. */
export function answerHeadline(answer: string, reason: string): FrameHeadlineText {
  return reason === '' ? captionHeadline(answer) : { text: answer, detail: reason };
}
