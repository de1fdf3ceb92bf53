import type { Asked, Questions } from '../../../shared/teaching/asked.ts';
import { applyQuestionEvent, type QuestionEvent } from '../../../shared/teaching/question-events.ts';
import { refusal, type Answer } from '../../clusters/recording/answer.ts';
import type { ClassroomFile } from './classroom-file.ts';

/** The questions of one classroom and their answers. */
export class QuestionLog {
  readonly #file: ClassroomFile;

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
      const questions = applyQuestionEvent(state.questions, event, (person) => state.students.has(person));
      if (!('refusal' in questions)) return questions === state.questions ? state : { ...state, questions };
      answer = refusal('refused', questions.refusal);
      return state;
    });
    return answer;
  }
}
