/* What the last row can read of one slide at 1280×720. The word counts are only hints, because clarity comes first. */

/** Below the slide's header, and including its picture. */
export const SLIDE_WORDS_MAX = 60;
export const SLIDE_TEXT_MIN_PX = 24;
/** Messages that a cluster's picture draws at full strength at one time. */
export const STRONG_ARROWS_MAX = 6;
/** What a typical picture leaves of a slide's words. */
export const BESIDE_PICTURE_WORDS_MAX = SLIDE_WORDS_MAX - 20;
/** What fits the header above a scene's picture. */
export const CAPTION_WORDS_MAX = 40;

/** Numbers and symbols are not counted. */
export function countWords(text: string): number {
  return text.split(/\s+/).filter((token) => /\p{L}/u.test(token)).length;
}
