import { lookUp } from '#shared/base/table.ts';
import { COURSES } from '#shared/lessons/courses.ts';
import {
  asAssignment,
  combinedHomeworkLink,
  courseHomeworkLink,
  inLanguage,
  skillsHomeworkLink,
} from '#client/src/features/lesson-picker/links.ts';
import { LESSON_OF_SKILL, skillOfPart, skillPartId } from '#client/src/features/practice/course-skills.ts';
import type { SoloAddress } from '../address.ts';
import { FIXED_LANGUAGE } from '../fixed-language.ts';

/** Homework that is a list of built-in parts: a course, some skills, or lessons together with skills. */
export type ListedHomework = Extract<SoloAddress, { kind: 'course' | 'skills' | 'combined' }>;

export function isListed(address: SoloAddress): address is ListedHomework {
  return address.kind === 'course' || address.kind === 'skills' || address.kind === 'combined';
}

export function partsOf(homework: ListedHomework): readonly string[] {
  if (homework.kind === 'course') return COURSES[homework.course];
  const { skills } = homework;
  const lessons = homework.kind === 'skills' ? [] : (lookUp(COURSES, homework.subject) ?? [homework.subject]);
  // A skill follows its lesson, or comes last if that is not assigned.
  const lessonsWithSkills = lessons.flatMap((lesson) => [
    lesson,
    ...skills.filter((skill) => LESSON_OF_SKILL[skill] === lesson).map(skillPartId),
  ]);
  return [...new Set([...lessonsWithSkills, ...skills.map(skillPartId)])];
}

/** Null if the address is that of the list. */
export function openPartOf(homework: ListedHomework): string | null {
  if (homework.kind === 'course') return homework.lesson;
  if (homework.kind === 'skills') return homework.skill && skillPartId(homework.skill);
  return partsOf(homework).find((part) => (skillOfPart(part) ?? part) === homework.part) ?? null;
}

/** `part`: null for the list. */
export function linkToPart(homework: ListedHomework, part: string | null): string {
  return inLanguage(asAssignment(plainLinkToPart(homework, part), homework.assignment), FIXED_LANGUAGE);
}

function plainLinkToPart(homework: ListedHomework, part: string | null): string {
  if (homework.kind === 'course') return courseHomeworkLink(homework.course, part);
  if (homework.kind === 'skills') return skillsHomeworkLink(homework.skills, skillOfPart(part));
  return combinedHomeworkLink(homework.subject, homework.skills, skillOfPart(part) ?? part);
}
