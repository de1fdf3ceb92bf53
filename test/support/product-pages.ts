import { findLiveRound } from '#shared/lessons/courses.ts';
import { findMeeting } from '#shared/lessons/meetings.ts';

/** The built-in manual also links to the product's plans, and to its previews of rounds. `path` begins with a slash. */
export function isProductPage(path: string): boolean {
  const [, screen, id = ''] = /^\/(plan|lesson)\/(.*)/.exec(path) ?? [];
  return screen !== undefined && (screen === 'plan' ? findMeeting(id) : findLiveRound(id)) !== null;
}
