/** A plain sentence, then the standard term if there is one, then the reason. */
export type FrameHeadlineText = {
  readonly text: string;
  /** The colour of the term. */
  readonly tone?: 'ok' | 'info' | 'fail';
  readonly term?: string;
  /** Without a sentence, the headline has room for two lines. */
  readonly detail?: string;
  /** Ends the sentence, in colour: what came of a scene, or the fact that decides a question. */
  readonly stress?: string;
  /** Set if it is not in the page's language. */
  readonly lang?: string | undefined;
};
