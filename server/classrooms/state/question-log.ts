import { isAnswer } from '../../../shared/teaching/answers.ts';
import type { Asked, Questions } from '../../../shared/teaching/asked.ts';
import { applyQuestionEvent, type QuestionEvent } from '../../../shared/teaching/question-events.ts';
import { refusal, type Answer } from '../../clusters/recording/answer.ts';
import type { ClassroomFile } from './classroom-file.ts';

/** The questions of one classroom and their answers. */
export class QuestionLog {
  readonly #file: ClassroomFile;
  /** The round of votes that the latest vote created. */
  #draft: Asked['votes'][number] | undefined;

  constructor(file: ClassroomFile) {
    this.#file = file;
  }

  get current(): Questions {
    return this.#file.state.questions;
  }

  /** The question on the screens. */
  get shown(): { readonly index: number; readonly asked: Asked } | null {
    const { asked: all, shown: index } = this.current;
    const asked = all[index ?? -1];
    return index === null || asked === undefined ? null : { index, asked };
  }

  /** Validates the event against the state that it changes, so that what is acknowledged is also stored. */
  async apply(event: QuestionEvent): Promise<Answer<object>> {
    let answer: Answer<object> = { ok: true };
    await this.#file.append((state) => {
      if (event.kind === 'vote' && this.#addToDraft(state.questions, event)) return state;
      const questions = applyQuestionEvent(state.questions, event, (person) => state.students.has(person));
      if ('refusal' in questions) {
        answer = refusal('refused', questions.refusal);
        return state;
      }
      if (event.kind === 'vote') this.#draft = questions.asked[event.index]?.votes.at(-1);
      return questions === state.questions ? state : { ...state, questions };
    });
    return answer;
  }

  /** Votes that share a write share one copy of their round, which nobody sees before it is stored. */
  #addToDraft(
    { asked: all }: Questions,
    { index, person, answer }: QuestionEvent & { kind: 'vote' },
  ): boolean {
    const asked = all[index];
    const round = asked?.votes.at(-1);
    const isStored = round === this.current.asked[index]?.votes.at(-1);
    if (round === undefined || round !== this.#draft || isStored) return false;
    if (asked?.is !== 'open' || !isAnswer(asked.question, answer)) return false;
    round[person] = answer;
    return true;
  }
}
