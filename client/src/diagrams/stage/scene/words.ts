import type { ViewChoice } from './view-choice.ts';

export const pictureWords = {
  explain: 'Show',
  noView: 'Messages',
  views: {
    auto: 'How this system works',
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
    accounts: 'Accounts and guesses',
    votes: 'Votes by hand',
    timeline: 'Timeline',
  } satisfies Record<ViewChoice, string>,
};
