import { clockTime } from './format.ts';

/** Words for showing everybody a moment. */
export const momentWords = {
  title: 'Moments',
  text: 'Show everybody an earlier moment of this class. Time pauses, students see their own node as it was, and the wall shows the whole cluster.',
  over: 'The class has ended, so moments are shown on the wall only. Students can replay their own node.',
  none: 'There are no moments yet.',
  show: 'Show all',
  showNamed: (at: number, text: string): string => `Show everybody ${clockTime(at)}: ${text}`,
  showWall: 'Show',
  showWallNamed: (at: number, text: string): string => `Show on the wall ${clockTime(at)}: ${text}`,
  backShort: 'Back',
  back: 'Back to now',
  backToEnd: 'Back to the end',
  wallShows: (at: string): string => `The wall shows ${at}.`,
  everybodySees: (at: string): string => `Everybody is viewing ${at}.`,
  wallAt: (at: string): string => `As it was at ${at}`,
} as const;

/** Words of the moments that a replay finds by itself. */
export const turningWords = {
  leader: (node: string, term: number | null): string =>
    `${node} leads${term === null ? '' : `, term ${term}`}`,
  refused: (node: string, what: string, error: string): string =>
    `First failed operation: ${node}, ${what}: ${error}`,
} as const;
