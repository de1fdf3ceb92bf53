import { nextCoreLesson } from '../../../features/lesson-picker/next-lesson.ts';
import type { Connection } from '../../../net/connection.ts';
import { giveLesson } from '../../../net/lessons.ts';
import { fetchQuestions } from '../../../net/questions.ts';
import { HttpError } from '../../../net/reply.ts';
import { ControlStatuses } from './control-statuses.svelte.ts';

/** The control whose status says why the next lesson did not start. */
export const NEXT_LESSON = 'next-lesson';

/** Which lessons the class has had, and which comes next in the core course. It also starts lessons. */
export class CourseProgress extends ControlStatuses {
  /** Lesson IDs, oldest first. */
  given: readonly string[] = $state.raw([]);
  /** Null until `refresh` has found one. */
  next: { readonly id: string; readonly title: string } | null = $state.raw(null);
  readonly #code: string;
  readonly #secret: () => string;

  constructor(code: string, connection: Pick<Connection, 'onStatus'>, secret: () => string) {
    super(connection);
    this.#code = code;
    this.#secret = secret;
  }

  /** `current`: the lesson on the wall, if any. After a failure nothing is suggested, and the teacher chooses. */
  async refresh(current: string | null): Promise<void> {
    try {
      const [questions, { english }] = await Promise.all([
        fetchQuestions(this.#code, this.#secret()),
        import('../../../../../shared/lessons/english/index.ts'),
      ]);
      this.given = questions.flatMap(({ lesson }) => lesson ?? []);
      const id = nextCoreLesson(current === null ? this.given : [...this.given, current]);
      this.next = id === null ? null : { id, title: english[id]?.title ?? id };
    } catch {
      this.next = null;
    }
  }

  /** Takes a lesson's ID or the contents of a lesson file. Throws HttpError. */
  async give(lesson: string | object): Promise<void> {
    await giveLesson(this.#code, this.#secret(), lesson);
    this.next = null;
  }

  /** Resolves to whether it started. */
  async giveNext(): Promise<boolean> {
    const { next } = this;
    if (next === null || this.isPending(NEXT_LESSON)) return false;
    return this.track(NEXT_LESSON, async () => {
      try {
        await this.give(next.id);
        return { ok: true };
      } catch (error) {
        const message = error instanceof HttpError ? error.message : '';
        return message === '' ? { ok: false, code: 'no-answer' } : { ok: false, code: 'refused', message };
      }
    });
  }
}
