import type { Repair } from '#shared/recording/imported.ts';
import type { Damage } from '#shared/recording/read.ts';
import { clockTime, counted } from '../../text/format.ts';
import { formatList } from '../../text/lists.ts';

const ENTRIES = { one: 'entry', other: 'entries' };

/** Words of the replay and of the list of recordings. */
export const replayWords = {
  pageTitle: 'Replay · Quorum Call',
  loading: 'Loading the recording…',
  notFound: 'There is no recording with this name on this server.',
  notYours:
    'This recording is only for the students of its class and for instructors. Open it in the browser that you joined with, or reload this page to sign in.',
  membersOnly:
    'This recording is only for the class’s own students and instructor. Open it in the browser that you joined with.',
  unreachable: 'Couldn’t load the recording. Check your connection, then try again.',
  tooNew: (why: string): string => `This recording can’t be played here: ${why}.`,

  dropTitle: 'Open a recording',

  unreadable: (file: string, why: string): string => `${file} ${why}.`,
  repaired: (what: readonly Repair[]): string =>
    `This file was re-saved with ${formatList(what)}. Its content is unchanged.`,

  damageTitle: 'This recording is damaged.',
  damage: (damage: Damage): string => `Line ${damage.line}: ${damage.message}.`,
  torn: 'The last line of the file is incomplete, as happens after a crash. Everything before it is intact.',
  playable: (entries: number, end: number): string =>
    `You can play the ${counted(entries, ENTRIES)} before it, up to ${clockTime(end)}.`,
  unplayable: 'None of it can be played.',
  disagrees: (at: number): string =>
    `From ${clockTime(at)} on, this replay differs from the original run: its digest doesn’t match the recorded one.`,
  checking: (percent: number): string => `Verifying the run: ${percent} %`,
  checked: 'All recorded digests match.',

  controls: 'Playback',
  play: 'Play',
  pause: 'Pause',
  start: 'Go to start',
  end: 'Go to end',
  back: 'Previous frame',
  frame: 'Next frame',
  event: 'Next event',
  speed: 'Speed',
  position: 'Time',
  positionText: (at: number, end: number): string => `${clockTime(at)} of ${clockTime(end)}`,
  keys: 'Space plays or pauses, ← and → skip one second, . goes to the next event, and Home and End go to the start and end.',

  captions: {
    title: 'Lesson steps',
    step: (number: number, count: number): string => `Step ${number} of ${count}`,
    after: 'No more lesson steps.',
    back: 'Previous step',
    next: 'Next step',
  },

  seenBy: 'As seen by',
  ownNode: (node: string): string => `${node} (you)`,
  truth: 'the whole cluster',
  leader: 'leader',
  heardLately: 'heard from',
  silent: 'silent',
  knows: (node: string): string => `What ${node} knows`,
  beside: 'Show the whole cluster alongside',
  down: 'This node is down, so it has no state to show.',
  role: 'Role',
  term: 'Term',
  believes: 'Known leader',
  nobody: 'nobody',
  heardFrom: 'Heard from',
  ago: (ms: number): string => (ms < 1000 ? `${ms} ms ago` : `${(ms / 1000).toFixed(1)} s ago`),
  silentFor: (ms: number): string => `not in the last ${(ms / 1000).toFixed(1)} s`,
  data: 'Data',
  noData: 'no data',

  story: 'Turning points',
  noChapters: 'This run had no partition, crash or conflict.',
  panels: 'Panel',
  moments: 'Moments',
  noMoments: 'Nothing has happened in this recording.',
  operations: 'Operations',
  noOperations: 'No operations so far.',
  ofNode: (node: string): string => `Operations of ${node}`,
  columns: { at: 'At', node: 'Node', what: 'Operation', outcome: 'Outcome', took: 'Latency' },

  backToStory: '← Back to the class',
  recordings: 'Recordings',
} as const;
