import {
  CLASS_COURSE_IDS,
  CORE_CLASSES,
  OPENING_ROUNDS,
  positionOf,
  SEMESTER,
  UNIT_IDS,
  UNITS,
  type LiveRound,
} from '#shared/lessons/courses.ts';
import { courseTitle, homeworkOfWeek, unitTitle } from '#shared/lessons/titles.ts';
import { t } from './messages.ts';

export const ORDERS = ['topic', 'time', 'semester'] as const;
export type Order = (typeof ORDERS)[number];

type Listed = { readonly id: string; readonly minutes: number };

/** Lessons under one heading. */
export type Section<Lesson> = {
  readonly title: string;
  readonly lessons: readonly Lesson[];
  /** The round that opens it, if it is a class of the core course. */
  readonly round?: LiveRound | undefined;
  /** What students do at home afterwards. */
  readonly homework?: string | undefined;
};

/** Spans of minutes that a lesson may take. */
const TIMES = [
  [5, 10],
  [11, 12],
  [13, 15],
  [16, 35],
] as const;

const isBeyondSemester = (id: string): boolean =>
  positionOf(id) !== null && !SEMESTER.flat().some((lesson) => lesson === id);

/** Groups lessons, which are in teaching order, and leaves out empty headings. */
export function sectionsOf<Lesson extends Listed>(
  lessons: readonly Lesson[],
  order: Order,
): Section<Lesson>[] {
  const among = (ids: readonly string[]): Lesson[] => lessons.filter(({ id }) => ids.includes(id));
  const sections: Record<Order, () => Section<Lesson>[]> = {
    topic: () => [
      ...CLASS_COURSE_IDS.map((course, index) => ({
        title: courseTitle(course),
        lessons: among(CORE_CLASSES[index] ?? []),
        round: OPENING_ROUNDS[index],
      })),
      ...UNIT_IDS.filter((unit) => unit !== 'core').map((unit) => ({
        title: unitTitle(unit),
        lessons: among(UNITS[unit]),
      })),
      { title: t('unlisted'), lessons: lessons.filter(({ id }) => positionOf(id) === null) },
    ],
    time: () =>
      TIMES.map(([least, most]) => ({
        title: t('minutes', { least, most }),
        lessons: lessons.filter(({ minutes }) => minutes >= least && minutes <= most),
      })),
    semester: () => [
      ...SEMESTER.map((ids, week) => ({
        title: t('week', { number: week + 1 }),
        lessons: among(ids),
        homework: homeworkOfWeek(week + 1),
        round: OPENING_ROUNDS[week],
      })),
      { title: t('beyondSemester'), lessons: lessons.filter(({ id }) => isBeyondSemester(id)) },
    ],
  };
  return sections[order]().filter((section) => section.lessons.length > 0);
}
