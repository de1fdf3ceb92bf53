import { teamName } from '#shared/classroom/teams.ts';
import type { MappedSeat } from '#shared/teaching/decisions/decision-view.ts';
import { formatList } from '#shared/text/lists.ts';

/** Text about a team's result, on the wall and on phones. */
export const teamWords = {
  team: (cluster: number): string => `Team ${teamName(cluster)}`,
  points: 'Points',
  signed: (points: number): string => String(points).replace('-', '−'),
  seatMap: 'Seat map',
  stage: 'stage',
  sold: 'sold',
  empty: 'empty',
  holders: ({ tickets }: MappedSeat): string => tickets.map(({ customer }) => customer).join(' + '),
  seat: ({ seat, tickets, wasRefused }: MappedSeat): string =>
    tickets.length > 0
      ? `${seat}: sold ${formatList(tickets.map(({ customer, node }) => `to ${customer} by ${node}`))}.`
      : `${seat}: empty${wasRefused ? ', and a customer was turned away' : ''}.`,
} as const;
