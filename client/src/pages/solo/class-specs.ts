import { digest } from '../../../../shared/base/digest.ts';
import type { LessonSource } from '../../features/lesson-picker/links.ts';
import type { ClassSpec } from './solo-class.svelte.ts';

/** Both sides of a partition accept writes, so the first cut shows a split brain. */
const FREE_PLAY = { system: 'last-write-wins', workload: 'key-value', nodes: 4, groups: 2 };

/** Identifies a lesson in the browser's storage. An edited lesson file is another lesson. */
export function lessonKey(lesson: LessonSource): string {
  return typeof lesson === 'string' ? lesson : `file-${digest(JSON.stringify(lesson))}`;
}

export const FREE_PLAY_CLASS: ClassSpec = {
  key: 'free',
  opening: FREE_PLAY,
  isSinglePlayer: false,
  isDisposable: false,
};

export function rehearsalClass(lesson: LessonSource): ClassSpec {
  return { key: `try:${lessonKey(lesson)}`, opening: { lesson }, isSinglePlayer: false, isDisposable: true };
}

export function singlePlayerClass(lesson: LessonSource): ClassSpec {
  return { key: `play:${lessonKey(lesson)}`, opening: { lesson }, isSinglePlayer: true, isDisposable: true };
}

export const HOMEWORK_KEYS = 'homework:';

export function homeworkClass(lesson: LessonSource): ClassSpec {
  return {
    key: HOMEWORK_KEYS + lessonKey(lesson),
    opening: { lesson },
    isSinglePlayer: true,
    isDisposable: false,
  };
}
