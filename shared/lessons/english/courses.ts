import type { CourseId, LiveRound, UnitId } from '../courses.ts';

export const UNIT_TITLES: Readonly<Record<UnitId, string>> = {
  core: 'Core course',
  practice: 'Practice',
  partitions: 'Partitions and availability',
  conflicts: 'Conflicts and repair',
  consistency: 'Quorums and consistency',
  transactions: 'Retries, transactions and locks',
  failover: 'Failover in real systems',
};

export const LIVE_ROUND_TITLES: Readonly<Record<LiveRound['id'], string>> = {
  'live-class': 'The live class',
  'live-regions': 'Three regions',
  'live-reads': 'Ask your own copy, or a majority?',
  'live-shop': 'The shop',
};

/** In the order of `CORE_CLASSES`. */
export const CORE_CLASS_TITLES = [
  'The CAP theorem',
  'Consistency and its cost',
  'Choosing CP or AP',
] as const;

export const COURSE_TITLES: Readonly<Record<CourseId, string>> = {
  'class-1': `Class 1: ${CORE_CLASS_TITLES[0]}`,
  'class-2': `Class 2: ${CORE_CLASS_TITLES[1]}`,
  'class-3': `Class 3: ${CORE_CLASS_TITLES[2]}`,
  'core-rounds': UNIT_TITLES.core,
  'core-live': UNIT_TITLES.core,
  'ten-weeks': 'A semester',
  core: UNIT_TITLES.core,
  semester: 'A semester',
  evening: 'One evening',
  seminar: 'A seminar',
};
