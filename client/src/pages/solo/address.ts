import { digest } from '../../../../shared/base/digest.ts';
import { lessonInFragment, type CourseId, type LessonSource } from '../../features/lesson-picker/links.ts';
import type { ClassSpec } from './solo-class.svelte.ts';

const COURSES: readonly CourseId[] = ['evening', 'seminar', 'semester'];

/** Both sides of a partition accept writes, so the first cut shows a split brain. */
const FREE_PLAY = { system: 'last-write-wins', workload: 'key-value', nodes: 4, groups: 2 };

/** What the address of solo.html asks for. `lessons/links.ts` builds these addresses. */
export type SoloAddress =
  | { readonly kind: 'try'; readonly lesson: LessonSource }
  | { readonly kind: 'free' }
  /** `lesson` is null for the course's list of lessons. */
  | { readonly kind: 'course'; readonly course: CourseId; readonly lesson: string | null }
  | { readonly kind: 'homework'; readonly lesson: LessonSource }
  | { readonly kind: 'results' }
  | { readonly kind: 'incomplete' };

/** Throws LessonLinkError. */
export function parseAddress({ search, hash }: Pick<URL, 'search' | 'hash'>): SoloAddress {
  const query = new URLSearchParams(search);
  if (query.has('results')) return { kind: 'results' };
  if (query.has('free')) return { kind: 'free' };
  if (query.has('course')) {
    const course = COURSES.find((known) => known === query.get('course'));
    return course === undefined
      ? { kind: 'incomplete' }
      : { kind: 'course', course, lesson: query.get('lesson') };
  }
  const lesson = lessonInFragment(hash) ?? query.get('lesson');
  if (lesson === null || lesson === '') return { kind: 'incomplete' };
  return { kind: query.has('homework') ? 'homework' : 'try', lesson };
}

/** Identifies a lesson in the browser's storage. An edited lesson file is another lesson. */
export function lessonKey(lesson: LessonSource): string {
  return typeof lesson === 'string' ? lesson : `file-${digest(JSON.stringify(lesson))}`;
}

export const FREE_PLAY_CLASS: ClassSpec = {
  key: 'free',
  opening: FREE_PLAY,
  phonesMin: 2,
  isDisposable: false,
};

export function trialClass(lesson: LessonSource): ClassSpec {
  return { key: `try:${lessonKey(lesson)}`, opening: { lesson }, phonesMin: 2, isDisposable: true };
}

export const HOMEWORK_KEYS = 'homework:';

export function homeworkClass(lesson: LessonSource): ClassSpec {
  return { key: HOMEWORK_KEYS + lessonKey(lesson), opening: { lesson }, phonesMin: 1, isDisposable: false };
}
