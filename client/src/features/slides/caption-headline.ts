import { widthOf } from '#shared/text/width.ts';
import type { FrameHeadlineText } from '../frame/frame-headline.ts';
import { sentencesOf, splitQuestion, type QuestionOptions } from './sentences.ts';

/** About this many characters fit the headline's one line at its full size. */
const LINE_CHARACTERS = 42;

/** This much of an explanation fits the two lines under a headline. */
const REASON_CHARACTERS_MAX = 170;

/** A caption's first sentence is its headline. */
export function captionHeadline(caption: string, language?: string): FrameHeadlineText {
  if (widthOf(caption) <= LINE_CHARACTERS) return { text: caption };
  const [first = '', ...others] = sentencesOf(caption, language);
  return { text: first.trim(), detail: others.join('') };
}

/** What is asked is the headline, and its premise the sentence. */
export function askedHeadline(question: string, options?: QuestionOptions): FrameHeadlineText {
  if (widthOf(question) <= LINE_CHARACTERS) return { text: question };
  const { before, asked, after } = splitQuestion(question, options);
  return { text: asked.trim(), detail: (before + after).trim() };
}

/** Stands in for a result's `reason`: the first sentences of its explanation, as many as fit, and at least one. */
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
