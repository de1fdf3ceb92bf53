import type { Term } from '#shared/teaching/slide.ts';
import { widthOf } from '#shared/text/width.ts';
import type { FrameHeadlineText } from '../frame/frame-headline.ts';
import { sentencesOf } from './sentences.ts';

/** About this many characters fit the headline's one line at its full size. */
export const LINE_CHARACTERS = 42;

/** A caption's first sentence is its headline. A new term takes the place of the others, so they stay in the headline. */
export function captionHeadline(caption: string, term: Term | null = null): FrameHeadlineText {
  if (term !== null) return { text: caption, term: term.name, detail: term.definition };
  if (widthOf(caption) <= LINE_CHARACTERS) return { text: caption };
  const [first = '', ...others] = sentencesOf(caption);
  return { text: first.trim(), detail: others.join('') };
}
