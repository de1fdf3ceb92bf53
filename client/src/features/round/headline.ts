/** A plain sentence, then the standard term if there is one, then the reason. */
export type HeadlineText = {
  readonly text: string;
  readonly tone: 'ok' | 'info' | 'fail';
  readonly term?: string;
  readonly detail: string;
};
