import { currentEngine } from '#shared/engine/engines.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { repetitionOf } from '#shared/teaching/questions/repeats.ts';
import type { AskCaseCue } from '#shared/wire/quiz-cues.ts';
import type { QuestionPicture } from '#shared/wire/quiz.ts';
import { refusal, type RequestResult } from '#server/clusters/recording/request-result.ts';
import type { Jobs } from '#server/jobs/pool.ts';
import { correctedKeyOf } from '../../state/marks/marking.ts';
import type { StoredClassroom } from '../../state/stored-classroom.ts';
import type { LessonLibrary } from '../lesson-library.ts';
import type { Polls } from '../polls.ts';
import type * as ClassCases from './class-case.ts';

export interface QuizDeps {
  readonly stored: Pick<StoredClassroom, 'questions' | 'history' | 'marking'>;
  readonly polls: Polls;
  readonly library: LessonLibrary;
  readonly jobs: Jobs;
  readonly onChange: () => void;
}

export const NO_PICTURE: QuestionPicture = { given: null, scene: null };

let classCases: typeof ClassCases | undefined;

/**
 * A class that runs in a browser loads the generators only if it needs them. They are kept, because even a repeated
 * `import()` can take real time, which a server on a virtual clock does not wait for.
 */
export async function loadClassCases(): Promise<typeof ClassCases> {
  classCases ??= await import('./class-case.ts');
  return classCases;
}

/** Asks practice cases, and repeats earlier questions. From then on they are polls. */
export class Quizzes {
  readonly #deps: QuizDeps;
  /** Of the question that was repeated last, by its index. It is drawn again after a restart. */
  #picture: { readonly index: number; readonly picture: QuestionPicture } | null = null;

  constructor(deps: QuizDeps) {
    this.#deps = deps;
  }

  /** Throws StoreError. */
  async askCase(cue: AskCaseCue, ref: string): Promise<RequestResult<object>> {
    const { stored, polls } = this.#deps;
    const { questionFor } = await loadClassCases();
    const asked = questionFor(cue, stored.questions.current.asked);
    if (asked === null) return refusal('refused', `case: it is not a case of the skill ${cue.skill}`);
    return polls.ask(asked.question, ref, true, asked.quiz, cue.item);
  }

  /** `number`: of the earlier question, from 1. Throws StoreError, QueueFull and Cancelled. */
  async askAgain(number: number, ref: string): Promise<RequestResult<object>> {
    const { stored, polls } = this.#deps;
    const index = number - 1;
    const earlier = stored.questions.current.asked[index];
    const corrected = correctedKeyOf(stored.marking.current.questions[number]);
    const repetition = earlier === undefined ? null : repetitionOf(earlier, corrected);
    if (repetition === null)
      return refusal(
        'refused',
        'question: only a graded choice or number with one right answer can be asked again',
      );
    const picture = await this.#draw(index);
    const result = await polls.ask(repetition.question, ref, true, { key: repetition.key, repeats: index });
    if (result.ok) this.#picture = { index, picture };
    return result;
  }

  /** Restores the picture of a repeated question that is on the screens. Throws QueueFull and Cancelled. */
  async resume(): Promise<void> {
    const { stored, onChange } = this.#deps;
    const index = stored.questions.shown?.asked.repeats;
    if (index === undefined || index === this.#picture?.index) return;
    const picture = await this.#draw(index);
    if (stored.questions.shown?.asked.repeats !== index) return;
    this.#picture = { index, picture };
    onChange();
  }

  pictureOf(index: number): QuestionPicture {
    return this.#picture?.index === index ? this.#picture.picture : NO_PICTURE;
  }

  /** The picture as bots played it, which is the one that the class saw when it voted. */
  async #draw(index: number): Promise<QuestionPicture> {
    const { stored, library, jobs } = this.#deps;
    const role = stored.questions.current.asked[index]?.role ?? null;
    const lesson = role === null ? undefined : stored.history.positionOf(role.act)?.lesson;
    if (role === null || lesson === undefined) return NO_PICTURE;
    const { slides } = planOf(lesson);
    const place = slides.findIndex(
      ({ spec }) => spec.kind === (role.kind === 'apply' ? 'apply' : 'question'),
    );
    const slide = slides[place];
    if (slide === undefined) return NO_PICTURE;
    const rehearsal = await library.rehearsalOf(lesson, currentEngine.number, jobs);
    return {
      given: slide.words.given ?? null,
      scene: rehearsal?.stills[place]?.scenes.get(slide.run) ?? null,
    };
  }
}
