import { counted } from '../../../text/format.ts';
import { formatCommaList } from '../../../text/lists.ts';
import type { ViewChoice } from './views.ts';

const NAMED_MAX = 4;

function named(nodes: readonly string[]): string {
  return nodes.length > NAMED_MAX
    ? counted(nodes.length, { one: 'node', other: 'nodes' })
    : formatCommaList(nodes);
}

export const gestureWords = {
  title: 'On the picture',
  hints: [
    'Swipe between nodes to cut.',
    'Tap a cut to heal it.',
    'Drag a node to another group.',
    'Tap a node to crash, pause or inspect it.',
  ],
  keyboard: 'Press X on nodes to mark them, then Tab to cut them off.',
  cutOff: (nodes: readonly string[]): string => `Cut off ${named(nodes)}`,
  heal: (from: readonly string[], to: readonly string[]): string =>
    `Heal the cut between ${named(from)} and ${named(to)}`,
};

export const liveStageWords = {
  show: 'Show',
  views: {
    copies: 'Copies',
    quorum: 'Quorums',
    clocks: 'Timestamps',
    siblings: 'Siblings',
    lease: 'Lock and lease',
    locks: 'Two-phase commit',
    log: 'Logs',
    replies: 'Lost replies',
    availability: 'Availability',
    latency: 'Latency',
    seats: 'Seats sold',
  } satisfies Record<ViewChoice, string>,
};
