import * as v from 'valibot';
import { keysOf, lookUp } from '#shared/base/table.ts';
import { CLASS_COURSE_IDS, COURSE_IDS, COURSES, findLiveRound } from '#shared/lessons/courses.ts';
import { translatedTitle } from '#shared/lessons/languages.ts';
import { LESSON_SUMMARIES } from '#shared/lessons/summaries.ts';
import { courseTitle } from '#shared/lessons/titles.ts';
import { skillsHomework } from '#shared/practice/homework/skills-homework.ts';
import { skillTitle } from '#shared/practice/skill-ids.ts';
import { currentLanguage, SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import { matchLanguage } from '#shared/text/match-language.ts';
import type { LessonSource } from '#client/src/features/lesson-picker/links.ts';
import { partTitle } from '#client/src/features/lesson-picker/part-title.ts';
import { LESSON_OF_SKILL, SKILL_MINUTES, skillOfPart } from '#client/src/features/practice/course-skills.ts';
import { partsOf, type ListedHomework } from './listed-homework.ts';
import { t } from './messages.ts';

export type AssignedLesson = {
  /** Its results are stored under this key. */
  readonly key: string;
  readonly source: LessonSource;
  readonly title: string;
  readonly minutes: number | null;
  /** A built-in lesson that will run in English although the page is in another language. */
  readonly isUntranslated: boolean;
};

export type Assignment = { readonly title: string; readonly lessons: readonly AssignedLesson[] };

const Labelled = v.object({
  minutes: v.number(),
  language: v.optional(v.string(), SOURCE_LANGUAGE),
  words: v.object({ title: v.string() }),
  translations: v.optional(v.record(v.string(), v.record(v.string(), v.string())), {}),
});

/** Some of an assignment's lessons, under a heading if there are several such sections. */
export type Section = { readonly title: string | null; readonly lessons: readonly AssignedLesson[] };

export function listedAssignment(homework: ListedHomework): Assignment {
  return { title: titleOf(homework), lessons: partsOf(homework).map(assignedPart) };
}

function titleOf(homework: ListedHomework): string {
  if (homework.kind === 'skills') return skillsHomework(homework.skills).title;
  const subject = homework.kind === 'course' ? homework.course : homework.subject;
  const course = COURSE_IDS.find((id) => id === subject);
  return course === undefined ? assignedPart(subject).title : courseTitle(course);
}

/** `language`: the one in which it would start. */
export function lessonAssignment(key: string, source: LessonSource, language: string): Assignment {
  const lesson = typeof source === 'string' ? assignedPart(source) : assignedFile(key, source, language);
  return { title: lesson.title, lessons: [lesson] };
}

/** An assignment that spans several classes of the core course, and nothing else, is listed class by class. */
export function sectionsOf({ lessons }: Assignment): Section[] {
  const lessonOf = (key: string): string => {
    const skill = skillOfPart(key);
    return skill === null || unitOf({ lessons }) === 'skill' ? key : LESSON_OF_SKILL[skill];
  };
  const classes = CLASS_COURSE_IDS.map((id) => ({
    title: courseTitle(id),
    lessons: lessons.filter(({ key }) => COURSES[id].includes(lessonOf(key))),
  })).filter((section) => section.lessons.length > 0);
  const isCovered = classes.flatMap((section) => section.lessons).length === lessons.length;
  return isCovered && classes.length > 1 ? classes : [{ title: null, lessons }];
}

export function minutesOf(lessons: readonly AssignedLesson[]): number {
  return lessons.reduce((sum, { minutes }) => sum + (minutes ?? 0), 0);
}

/** Live rounds are not lessons, and neither are skills. */
export function unitOf({ lessons }: Pick<Assignment, 'lessons'>): 'lesson' | 'part' | 'skill' {
  const skills = lessons.filter(({ source }) => skillOfPart(source) !== null);
  if (skills.length === lessons.length) return 'skill';
  return skills.length > 0 || lessons.some(({ source }) => findLiveRound(source) !== null)
    ? 'part'
    : 'lesson';
}

/** A built-in lesson, a live round or a skill, in the page's language. */
export function assignedPart(id: string): AssignedLesson {
  const skill = skillOfPart(id);
  if (skill !== null)
    return { key: id, source: id, title: skillTitle(skill), minutes: SKILL_MINUTES, isUntranslated: false };
  const names = { key: id, source: id, title: partTitle(id) ?? t('untitled') };
  const round = findLiveRound(id);
  if (round !== null) return { ...names, minutes: round.minutesAlone, isUntranslated: false };
  return {
    ...names,
    minutes: LESSON_SUMMARIES.find((lesson) => lesson.id === id)?.minutes ?? null,
    isUntranslated: translatedTitle(id) === undefined && currentLanguage() !== SOURCE_LANGUAGE,
  };
}

function assignedFile(key: string, source: object, language: string): AssignedLesson {
  const { success, output } = v.safeParse(Labelled, source);
  if (!success) return { key, source, title: t('untitled'), minutes: null, isUntranslated: false };
  const { minutes, words, translations, language: own } = output;
  const lines = lookUp(translations, matchLanguage([language], [own, ...keysOf(translations)])) ?? {};
  const translated = lookUp(lines, words.title)?.trim() ?? '';
  return { key, source, title: translated === '' ? words.title : translated, minutes, isUntranslated: false };
}
