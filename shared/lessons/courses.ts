/** Lessons that belong together, by the numbers that their names begin with. */
export const TOPICS = [
  { id: 'byHand', first: 31, last: 33 },
  { id: 'cut', first: 1, last: 8 },
  { id: 'quorums', first: 9, last: 14 },
  { id: 'products', first: 15, last: 23 },
  { id: 'network', first: 24, last: 30 },
] as const;

/** Lessons in an order for one evening, and for a seminar of an hour and a half. */
export const COURSES = {
  evening: [31, 1, 3, 4, 5, 6, 10, 13, 15, 23, 30],
  seminar: [31, 1, 5, 6, 10, 15, 23],
} as const;

/** All lessons, week by week. */
export const SEMESTER: readonly (readonly number[])[] = [
  [31, 1, 2],
  [3, 4],
  [5, 6],
  [7, 8],
  [9, 11],
  [10, 12],
  [13, 20, 32],
  [14, 15, 16],
  [17, 18, 33],
  [19, 21, 23],
  [22, 24],
  [25, 26, 27],
  [28, 29, 30],
];
