import * as v from 'valibot';
import { COURSES, findLiveRound, type CourseId } from '#shared/lessons/courses.ts';
import { COURSE_TITLES, LIVE_ROUND_TITLES } from '#shared/lessons/english/courses.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import type { LessonSource } from '../../../features/lesson-picker/links.ts';
import { homeworkWords as t } from './words.ts';

export type AssignedLesson = {
  /** Its results are stored under this key. */
  readonly key: string;
  readonly source: LessonSource;
  readonly title: string;
  readonly minutes: number | null;
};

export type Assignment = { readonly title: string; readonly lessons: readonly AssignedLesson[] };

const Labelled = v.object({ minutes: v.number(), words: v.object({ title: v.string() }) });

export function courseAssignment(course: CourseId): Assignment {
  return { title: COURSE_TITLES[course], lessons: COURSES[course].map((id) => assigned(id, id)) };
}

export function lessonAssignment(key: string, source: LessonSource): Assignment {
  const lesson = assigned(key, source);
  return { title: lesson.title, lessons: [lesson] };
}

function assigned(key: string, source: LessonSource): AssignedLesson {
  const round = findLiveRound(source);
  if (round !== null) return { key, source, title: LIVE_ROUND_TITLES[round.id], minutes: round.minutesAlone };
  const file =
    typeof source === 'string'
      ? { ...LESSONS.find(({ id }) => id === source), words: english[source] }
      : source;
  const { success, output } = v.safeParse(Labelled, file);
  return {
    key,
    source,
    title: success ? output.words.title : t.untitled,
    minutes: success ? output.minutes : null,
  };
}
