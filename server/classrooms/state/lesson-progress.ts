import type { LessonPosition, Teaching } from '#shared/teaching/progress/lesson-progress.ts';
import type { IsPresent } from '#shared/teaching/questions/question-events.ts';
import type { ClassroomFile } from './classroom-file.ts';
import { withFirstAttempts } from './marks/repeated-questions.ts';
import { talliedIn } from './presence.ts';

/** Where the class is in its lesson. */
export class LessonProgress {
  readonly #file: ClassroomFile;

  constructor(file: ClassroomFile) {
    this.#file = file;
  }

  /** Null without a lesson. */
  get position(): LessonPosition | null {
    return this.#file.state.lesson;
  }

  /** Changes the position and the lesson's questions in one write. Does nothing once another act has begun. */
  change(act: number, change: (teaching: Teaching, isPresent: IsPresent) => Teaching): Promise<void> {
    return this.#file.append((state) => {
      if (state.lesson === null || state.acts.length !== act) return state;
      const before = { position: state.lesson, questions: state.questions };
      const { position, questions } = change(before, talliedIn(state));
      return withFirstAttempts({ ...state, lesson: position, questions }, state.questions.asked.length);
    });
  }
}
