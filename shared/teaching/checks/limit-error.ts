import { LessonError } from './lesson-error.ts';

/** A backstop for work that the budget does not count. It is here so that a page can know it without loading the engine. */
export const CHECK_SECONDS_MAX = 60;

/** What can run out while a lesson is checked. */
export type Resource = 'work' | 'time' | 'memory';

const EXCESS: Readonly<Record<Resource, string>> = {
  work: 'needs more computation than the limit allows',
  time: `takes longer to check than the limit of ${CHECK_SECONDS_MAX} seconds`,
  memory: 'needs more memory than the limit allows',
};

/** `place`: what was being worked on when the resource ran out. */
export function limitError(resource: Resource, place: string): LessonError {
  const advice = /^(?:script|runs)\b/.test(place)
    ? 'use fewer nodes, requests or runs, or an earlier `until`'
    : 'use fewer requests, or a simpler fact';
  return new LessonError(place, `${EXCESS[resource]}: ${advice}`);
}
