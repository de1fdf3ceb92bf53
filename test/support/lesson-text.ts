import { sentencesOf } from '#client/src/features/slides/sentences.ts';

/** A screen may show the sentences of a lesson's line in separate elements, so tests look for the first one. */
export const firstSentence = (text: string): string => sentencesOf(text)[0].trim();
