import type { SceneLink } from '../../../../../shared/scene/model.ts';
import type { ViewChoice } from './view-choice.ts';

const ORDINALS = ['1st', '2nd', '3rd'];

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
  } satisfies Record<ViewChoice, string>,

  ordinal: (order: number): string => ORDINALS[order - 1] ?? `${order}th`,
  siblings: (values: readonly string[]): string => values.join(' and '),
  vectorClock: (value: string, clock: string): string => `${value} has the vector clock ${clock}`,
  sends: (sender: string, label: string): string => `${sender} sends “${label}”`,
  willSend: (sender: string, label: string): string => `${sender} is about to send “${label}”`,
  link: (from: string, to: string, label: string, cut: SceneLink['cut']): string => {
    const [sender, receiver] = cut === 'forward' ? [from, to] : [to, from];
    const direction = cut === 'forward' || cut === 'backward' ? `, from ${sender} to ${receiver}` : '';
    return `Between ${from} and ${to}: ${label}${direction}`;
  },
};
