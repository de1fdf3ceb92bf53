import { widthOf } from '#shared/text/width.ts';
import { ONE_LINE_CHARACTERS, type FrameHeadlineText, type HeaderSize } from '../frame/frame-headline.ts';

/** About this many characters fit one line of the sentence. */
const SENTENCE_LINE_CHARACTERS = 90;
/** A caption with its outcome fits the usual header up to this length, wherever its first sentence ends. */
const SCENE_CHARACTERS_MAX = 170;

/** The header that a slide's text needs, including any outcome that is still held back. */
export function headerSizeOf({ text, detail = '', stress = '' }: FrameHeadlineText): HeaderSize {
  const headlineLines = widthOf(text) > ONE_LINE_CHARACTERS ? 2 : 1;
  const lines = headlineLines + Math.ceil(widthOf(detail + stress) / SENTENCE_LINE_CHARACTERS);
  if (lines <= 3) return 'usual';
  return lines === 4 ? 'roomy' : 'tall';
}

/** All scenes of a run get the header of its longest text, so that the nodes keep their places. */
export function sceneHeaderSizeOf({ longestText = 0 }: { readonly longestText?: number }): HeaderSize {
  return longestText > SCENE_CHARACTERS_MAX ? 'roomy' : 'usual';
}
