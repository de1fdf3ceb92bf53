import * as v from 'valibot';
import { CLASS_COURSE_IDS, COURSES, findLiveRound, type CourseId } from '#shared/lessons/courses.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { courseTitle, liveRoundTitle } from '#shared/lessons/titles.ts';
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

/** Some of an assignment's lessons, under a heading if there are several such sections. */
export type Section = { readonly title: string | null; readonly lessons: readonly AssignedLesson[] };

export function courseAssignment(course: CourseId): Assignment {
  return { title: courseTitle(course), lessons: COURSES[course].map((id) => assigned(id, id)) };
}

export function lessonAssignment(key: string, source: LessonSource): Assignment {
  const lesson = assigned(key, source);
  return { title: lesson.title, lessons: [lesson] };
}

/** An assignment that spans several classes of the core course, and nothing else, is listed class by class. */
export function sectionsOf({ lessons }: Assignment): Section[] {
  const classes = CLASS_COURSE_IDS.map((id) => ({
    title: courseTitle(id),
    lessons: lessons.filter(({ key }) => COURSES[id].includes(key)),
  })).filter((section) => section.lessons.length > 0);
  const isCovered = classes.flatMap((section) => section.lessons).length === lessons.length;
  return isCovered && classes.length > 1 ? classes : [{ title: null, lessons }];
}

export function minutesOf(lessons: readonly AssignedLesson[]): number {
  return lessons.reduce((sum, { minutes }) => sum + (minutes ?? 0), 0);
}

/** Live rounds are not lessons. */
export function unitOf({ lessons }: Assignment): 'lesson' | 'part' {
  return lessons.some(({ source }) => findLiveRound(source) !== null) ? 'part' : 'lesson';
}

function assigned(key: string, source: LessonSource): AssignedLesson {
  const round = findLiveRound(source);
  if (round !== null) return { key, source, title: liveRoundTitle(round.id), minutes: round.minutesAlone };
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
