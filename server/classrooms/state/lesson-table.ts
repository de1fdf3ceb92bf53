import { canonical } from '#shared/base/json.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { hashSecret } from '#server/base/secrets.ts';
import type { ClassroomState } from './classroom-state.ts';

/** Every write of a class looks its lessons up, so each is hashed only once. */
const digests = new WeakMap<Lesson, string>();

/** The different lessons of one class. Equal lessons share one entry. */
export class LessonTable {
  readonly lessons: Lesson[] = [];
  readonly #indexByDigest = new Map<string, number>();

  /** The position with its lesson's index in place of the lesson, which is added if it is new. */
  indexed<T extends { readonly lesson: Lesson }>(position: T): Omit<T, 'lesson'> & { lesson: number } {
    const { lesson } = position;
    const digest = digestOf(lesson);
    const index = this.#indexByDigest.get(digest) ?? this.lessons.push(lesson) - 1;
    this.#indexByDigest.set(digest, index);
    return { ...position, lesson: index };
  }
}

/** The lesson of each act that has kept one, and the current lesson. */
export function lessonsOf({ acts, lesson }: ClassroomState): Lesson[] {
  return [...acts.map((act) => act.lesson?.position), lesson].flatMap((position) => position?.lesson ?? []);
}

/** The class's own copy of a lesson that it has had before, so that memory holds it once. */
export function sharedLesson(state: ClassroomState, lesson: Lesson): Lesson {
  return lessonsOf(state).find((other) => digestOf(other) === digestOf(lesson)) ?? lesson;
}

function digestOf(lesson: Lesson): string {
  const digest = digests.get(lesson) ?? hashSecret(canonical(lesson));
  digests.set(lesson, digest);
  return digest;
}
