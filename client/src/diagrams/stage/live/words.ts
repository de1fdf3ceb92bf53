import type { ViewChoice } from './views.ts';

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
