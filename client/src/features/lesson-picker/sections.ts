import { COURSES, SEMESTER, TOPICS } from '../../../../shared/lessons/courses.ts';
import { homework } from '../../../../shared/lessons/english/homework.ts';
import { lessonsWords as t } from './words.ts';

export type Order = keyof typeof t.orders;

type Listed = { readonly id: string; readonly minutes: number };

/** Lessons under one heading. `homework`: what follows them; empty for nothing. */
export type Section<Lesson> = {
  readonly title: string;
  readonly lessons: readonly Lesson[];
  readonly homework: string;
};

/** Spans of minutes that a lesson may take. */
const TIMES = [
  [6, 7],
  [8, 8],
  [9, 10],
  [11, 20],
] as const;

/** The number that a lesson's name begins with. */
export function numberOf({ id }: Pick<Listed, 'id'>): number {
  return Number.parseInt(id, 10);
}

/** Lessons in the order that somebody wants, without empty headings. */
export function sectionsOf<Lesson extends Listed>(
  lessons: readonly Lesson[],
  order: Order,
): Section<Lesson>[] {
  const only = (title: string, isIn: (lesson: Lesson) => boolean, more = ''): Section<Lesson> => {
    return { title, lessons: lessons.filter(isIn), homework: more };
  };
  const sections = (): Section<Lesson>[] => {
    switch (order) {
      case 'topic':
        return TOPICS.map(({ id, first, last }) =>
          only(t.topics[id], (lesson) => numberOf(lesson) >= first && numberOf(lesson) <= last),
        );
      case 'time':
        return TIMES.map(([least, most]) =>
          only(t.minutes(least, most), ({ minutes }) => minutes >= least && minutes <= most),
        );
      case 'semester':
        return SEMESTER.map((numbers, week) =>
          only(t.week(week + 1), (lesson) => numbers.includes(numberOf(lesson)), homework[week]),
        );
      default: {
        const numbers: readonly number[] = COURSES[order];
        return [only('', (lesson) => numbers.includes(numberOf(lesson)))];
      }
    }
  };
  return sections().filter((section) => section.lessons.length > 0);
}
