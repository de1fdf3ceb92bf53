import type { Answer } from '#shared/teaching/exercises/answer.ts';

/** What every exercise's form takes. */
export type AnswerProps = {
  readonly answer: Answer | null;
  readonly onanswer: (answer: Answer) => void;
  /** Reports that the form shows something other than `answer`, until the returned function is called. */
  readonly ondraft: () => () => void;
};
