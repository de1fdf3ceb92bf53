import { MERGE_RULES, type MergeRule } from '#shared/boards/canvas/merge/model.ts';
import { countsOf } from '#shared/teaching/questions/question-results.ts';
import type { Question } from '#shared/teaching/questions/question.ts';
import type { RequestResult } from '#server/clusters/recording/request-result.ts';
import type { QuestionLog } from '../../../../state/question-log.ts';
import type { Polls } from '../../../polls.ts';

/** The stored English text is for exports. Pages word the topic. */
const QUESTION = 'Who keeps each cell that is still disputed?';
const CHOICES: Readonly<Record<MergeRule, string>> = {
  'first-painter': 'The first painter',
  'last-painter': 'The last painter',
  'larger-side': 'The painter from the larger side',
};

/** The class's vote on a rule for merging. It is an ordinary poll without a right answer. Changes throw StoreError. */
export class RuleVote {
  readonly #questions: QuestionLog;
  readonly #polls: Polls;

  constructor(questions: QuestionLog, polls: Polls) {
    this.#questions = questions;
    this.#polls = polls;
  }

  hasBegun(picture: number): boolean {
    return this.#indexOf(picture) !== -1;
  }

  open(picture: number): Promise<RequestResult<object>> {
    const question: Question = {
      text: QUESTION,
      choices: MERGE_RULES.map((rule) => ({ text: CHOICES[rule] })),
      topic: { kind: 'canvas-vote', picture, about: 'merge-rule' },
    };
    return this.#polls.ask(question, `canvas-merge-rule-${picture}`);
  }

  /** Ends the vote, and returns the votes for each rule. Empty if the class was not asked. */
  async close(picture: number): Promise<readonly number[]> {
    const index = this.#indexOf(picture);
    if (this.#questions.shown?.index === index) await this.#polls.dismiss();
    const asked = this.#questions.current.asked[index];
    return asked === undefined ? [] : (countsOf(asked.question, asked.votes).at(-1) ?? []);
  }

  #indexOf(picture: number): number {
    return this.#questions.current.asked.findLastIndex(
      ({ question: { topic } }) =>
        topic?.kind === 'canvas-vote' && topic.about === 'merge-rule' && topic.picture === picture,
    );
  }
}
