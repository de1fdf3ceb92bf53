import type { LossCause } from '#shared/sim/timeline.ts';
import type { MarkName } from '#shared/sim/protocol.ts';
import type { MessageBin } from './message-bins.ts';
import { t } from '../status/messages.ts';
import { counted, exactTime, LOCALE } from '../../text/format.ts';

const MESSAGES = { one: 'message', other: 'messages' };
const EVENTS = { one: 'event', other: 'events' };

/** Words of the space-time diagram. */
export const spacetimeWords = {
  views: 'View',
  cluster: 'Cluster',
  diagram: 'Diagram',
  title: 'Space-time diagram',
  roleDescription: 'space-time diagram',
  help: 'Arrow keys move between events and lines. + and − zoom, Shift with ← or → pans, Enter jumps to the event, P shows its causal past and future, F follows the operation, T shows the table, 0 shows the whole run and Escape clears the selection.',

  controls: 'Diagram',
  lines: 'Lines',
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  earlier: 'Earlier',
  later: 'Later',
  all: 'Whole run',
  follow: 'Follow',
  live: 'Live',
  lookingBack: 'You are viewing the past. The class is still running.',
  followAgain: 'Follow again',
  keptSince: (since: string): string =>
    `Showing events since ${since}. The oldest are dropped when there are too many.`,
  table: 'Table',
  search: 'Search',
  searchHint: 'message or key',
  previous: 'Previous match',
  next: 'Next match',
  found: (count: number): string => (count === 0 ? 'no matches here' : `${count} found`),
  foundMany: (count: number): string => `${count}+ found`,

  collapse: (group: string): string => `Collapse ${group} into one line`,
  expand: (group: string): string => `Expand ${group} into its nodes`,
  hide: (name: string): string => `Hide ${name}`,
  show: (name: string): string => `Show ${name}`,
  hidden: 'Hidden:',
  showAll: 'Show all',

  reading: 'Loading this part of the run…',
  failed: (why: string): string => `Couldn’t show this part of the run: ${why}.`,
  overfull: 'Too many events to show in this range. Zoom in.',
  heaped: (all: number, scale: number, slotMs: number): string =>
    `${counted(all, MESSAGES)}. Dense traffic is shown as bars: a full bar is ${scale.toLocaleString(LOCALE)} in ${length(slotMs)}. Zoom in to see arrows.`,
  bin: (name: string, { from, until, counts }: MessageBin): string =>
    `${name}, ${exactTime(from)} to ${exactTime(until)}: ${counts.map(({ kind, count }) => `${count.toLocaleString(LOCALE)} ${kind === 'lost' ? 'sent and lost' : `arrived: ${t(`styles.${kind}`)}`}`).join(', ')}`,
  shown: (all: number, from: string, until: string): string =>
    `${counted(all, MESSAGES)}, ${from} to ${until}`,
  nothingChosen: 'Select an arrow, a symbol or a bar to see its details and what caused it.',

  goThere: 'Go there',
  cone: 'Past and future',
  followOperation: 'Follow operation',
  letGo: 'Clear',

  sent: (from: string, to: string, text: string): string => `${from} → ${to}: ${text}`,
  took: (sent: string, arrived: string, ms: number): string => `sent ${sent}, arrived ${arrived}, ${ms} ms`,
  waits: (sent: string, next: string): string => `sent ${sent}, queued for its link, next retry ${next}`,
  waited: (sent: string, arrived: string, ms: number): string =>
    `sent ${sent}, queued ${length(ms)} for its link, arrived ${arrived}`,
  underWay: (sent: string, due: string): string => `sent ${sent}, due ${due}`,
  lostAt: (sent: string, at: string, cause: LossCause): string =>
    `sent ${sent}, lost ${at === sent ? 'immediately' : at}: ${LOSSES[cause]}`,
  ofOperation: (text: string): string => `for ${text}`,
  sends: (to: string, text: string): string => `sends to ${to}: ${text}`,
  takes: (from: string, text: string): string => `receives from ${from}: ${text}`,
  loses: (to: string, text: string, cause: LossCause): string => `to ${to}, lost (${LOSSES[cause]}): ${text}`,
  asks: (text: string): string => `requests: ${text}`,
  ends: (text: string, outcome: string): string => `${text}: ${outcome}`,
  everybody: 'all',
  mark: (name: MarkName): string => MARKS[name],

  down: 'down',
  paused: 'paused',

  tableCaption: (from: string, until: string): string => `What happened from ${from} to ${until}`,
  columns: { at: 'At', node: 'Node', what: 'What happened' },
  tableCut: (shown: number, all: number): string =>
    `Showing the first ${shown} of ${counted(all, EVENTS)}. Zoom in for the rest.`,
  noEvents: 'No events in this range.',

  legend: 'Legend',
  signs: {
    leader: 'leads',
    role: 'role',
    commit: 'commit',
    conflict: 'conflict',
    merge: 'merge',
    'given-up': 'given up',
    note: 'note',
    person: 'by a person',
  },
  lost: 'lost',
  waiting: 'queued for its link',
} as const;

/** A length of time as short as it can be said: `25 ms`, `1.6 s`. */
function length(ms: number): string {
  return ms < 1000 ? `${Math.max(1, Math.round(ms))} ms` : `${(ms / 1000).toFixed(1)} s`;
}

/** A label of the line of time, as exact as the labels are close. */
export function tickTime(ms: number, apart: number): string {
  const exact = exactTime(ms);
  return apart >= 1000 ? exact.slice(0, -4) : apart >= 100 ? exact.slice(0, -2) : exact;
}

const LOSSES: Readonly<Record<LossCause, string>> = {
  cut: 'the link is cut',
  loss: 'random packet loss',
  down: 'the node is down',
  overflow: 'the queue was full',
  closed: 'its connection was closed',
  expired: 'it arrived too late',
};

const MARKS: Readonly<Record<MarkName, string>> = {
  leader: 'leader',
  role: 'role',
  members: 'members',
  halt: 'halts',
  commit: 'commit',
  truncate: 'truncates its log',
  rollback: 'discards acknowledged writes',
  conflict: 'conflict',
  merge: 'merge',
  hint: 'hint',
  handoff: 'hand-off',
  repair: 'repair',
  suspect: 'suspects',
  trust: 'trusts',
  failover: 'failover',
  lease: 'lease',
  expire: 'expired',
  prepare: 'prepared',
  abort: 'aborted',
  decision: 'decides',
  note: 'note',
};
