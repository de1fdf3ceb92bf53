import type { LossPolicy } from '#shared/engine/command.ts';
import type { BotLoad } from '#shared/wire/watch.ts';
import { counted } from '../../../text/format.ts';

/** Text for the People tab. */
export const rosterWords = {
  here: 'here',
  away: (time: string): string => `away ${time}`,
  awayText: 'Their browser has lost its connection. This is real, not a simulated partition.',
  slow: 'slow',
  slowText: 'Their browser is connected but falling behind, so its display may lag.',
  bot: 'bot',
  hubs: { member: 'member (bot)', relay: 'relay (bot)' },
  disagrees: 'out of sync',
  disagreesText: 'The node in this student’s browser is out of sync with the server and is being resynced.',
  down: 'crashed',
  paused: 'paused',
  leads: 'leader',
  readiness: {
    title: 'Readiness',
    count: (ready: number, students: number): string =>
      `${ready} of ${counted(students, { one: 'student is', other: 'students are' })} ready`,
    states: {
      ready: 'ready',
      polls: 'ready, but without WebSocket: expect more delay',
      forgets: 'ready, but reloading will lose this seat: turn off private browsing or use another browser',
      slow: 'slow, so the display may lag',
      differs: 'out of sync with the server; resyncing',
      away: 'connection lost',
      free: 'a bot',
    },
    signs: { ready: '✓', polls: '✓', forgets: '!', slow: '…', differs: '≠', away: '✕', free: '' },
  },
  who: 'Which student',
  menu: (who: string): string => `Actions for ${who}`,
  inspect: 'Show node',
  rename: 'Rename',
  renameLabel: 'New name',
  renameButton: 'Save',
  remove: 'Remove',
  removeText: 'A bot takes over the node. The student keeps their marks and can join again.',
  removeOneText: 'The other students keep the node. The student keeps their marks and can join again.',
  block: 'Block',
  blockText: 'Removes the student and keeps this browser out until you unblock it. Their marks are kept.',
  removed: (who: string): string => `${who} was removed and can join again. A bot has taken over the node.`,
  removedOne: (who: string): string =>
    `${who} was removed and can join again. The other students keep the node.`,
  blocked: (who: string): string => `${who} was blocked in this browser.`,
  lockAdvice: 'Lock the class to keep out other browsers too.',
  blockedCount: (browsers: number): string =>
    browsers === 1 ? 'One browser is blocked.' : `${browsers} browsers are blocked.`,
  admit: 'Let them join again',
  renameBack: 'Undo',
  renamed: (name: string): string => `Renamed to ${name}.`,
  filter: 'Find a person or node',
  more: (count: number): string => `${count} more. Search to find them.`,
  noMatch: 'No person or node matches.',
  cancel: 'Cancel',
} as const;

export const lockWords = {
  lock: 'Lock the class',
  locked: 'This class is locked.',
  text: 'Locking keeps new students out. Students who have already joined can stay and reconnect.',
} as const;

export const policyWords = {
  title: 'When a student’s browser loses its connection',
  keep: ['Keep', 'The node keeps running without its student.'],
  pause: ['Pause', 'The node is paused, with its state intact, until the browser reconnects.'],
  crash: ['Crash', 'The node crashes, and restarts from disk when the browser reconnects.'],
} satisfies Record<LossPolicy | 'title', string | readonly [string, string]>;

export const botWords = {
  title: 'Bots',
  off: 'Off',
  slow: 'Slow',
  busy: 'Busy',
  text: 'Nodes without a student read and write automatically.',
} satisfies Record<BotLoad | 'title' | 'text', string>;

/** How long somebody has been away: `0:20`. */
export function absence(ms: number): string {
  const total = Math.floor(ms / 1000);
  return `${Math.floor(total / 60)}:${String(total % 60).padStart(2, '0')}`;
}

/** Whether enough students have disconnected that the class should wait: a quarter, and at least two. */
export function areManyAway(here: number, away: number): boolean {
  return away >= 2 && 4 * away >= here + away;
}
