import { currentEngine } from '../../../shared/engine/engines.ts';
import { english } from '../../../shared/lessons/english/index.ts';
import { LESSONS } from '../../../shared/lessons/index.ts';
import { checkRehearsal, parseLesson } from '../../../shared/teaching/check-lesson.ts';
import { LessonError } from '../../../shared/teaching/lesson-error.ts';
import type { Lesson } from '../../../shared/teaching/lesson.ts';
import { checkLimits } from '../../../shared/teaching/limits.ts';
import { planOf } from '../../../shared/teaching/plan.ts';
import { rehearse, type Rehearsal } from '../../../shared/teaching/rehearsal.ts';
import { MAIN } from '../../../shared/teaching/scripts.ts';
import type { Background } from '../../clusters/background.ts';

/** Lesson files that are checked at the same time. */
const CHECKS_MAX = 4;

export class TooManyChecks extends Error {
  override readonly name = 'TooManyChecks';
}

/** Finds the built-in lessons, checks lesson files, and keeps the rehearsals of both for as long as they are in use. */
export class LessonLibrary {
  readonly #builtIn = new Map<string, Lesson>();
  readonly #rehearsals = new WeakMap<Lesson, Rehearsal>();
  #checking = 0;

  /** `given`: the ID of a built-in lesson, or a lesson file. Throws LessonError, TooManyChecks and Cancelled. */
  async load(given: unknown, background: Background): Promise<Lesson> {
    if (typeof given === 'string') return this.#find(given);
    const lesson = parseLesson(given);
    if (this.#checking >= CHECKS_MAX)
      throw new TooManyChecks('other lesson files are being checked: try again in a moment');
    this.#checking++;
    try {
      const rehearsal = await background.run(rehearse(planOf(lesson)));
      checkRehearsal(lesson, rehearsal);
      this.#rehearsals.set(lesson, rehearsal);
      return lesson;
    } finally {
      this.#checking--;
    }
  }

  /**
   * The lesson as bots play it on an engine. Release 0.2 stored lessons unchecked: of those, runs that cannot be played are
   * left out, and the result is null if the class's own is among them. Throws Cancelled.
   */
  async rehearsalOf(lesson: Lesson, engine: number, background: Background): Promise<Rehearsal | null> {
    const isCurrent = engine === currentEngine.number;
    const known = isCurrent ? this.#rehearsals.get(lesson) : undefined;
    if (known !== undefined) return known;
    const attempt = (play: () => Generator<void, Rehearsal>): Promise<Rehearsal | null> =>
      unlessMistaken(() => background.run(play()));
    const whole = await attempt(() => {
      checkLimits(lesson);
      return rehearse(planOf(lesson), engine);
    });
    const rehearsal = whole ?? (await attempt(() => rehearse(planOf(lesson), engine, [MAIN])));
    if (rehearsal !== null && isCurrent) this.#rehearsals.set(lesson, rehearsal);
    return rehearsal;
  }

  #find(id: string): Lesson {
    const facts = LESSONS.find((lesson) => lesson.id === id);
    if (facts === undefined) throw new LessonError('', `there is no lesson ${id}`);
    const lesson = this.#builtIn.get(id) ?? parseLesson({ ...facts, words: english[id] });
    this.#builtIn.set(id, lesson);
    return lesson;
  }
}

async function unlessMistaken<T>(work: () => Promise<T>): Promise<T | null> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof LessonError) return null;
    throw error;
  }
}
