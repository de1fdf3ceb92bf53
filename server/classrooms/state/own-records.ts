/* What passes on to a student's new phone. Requests are public, so they do. Votes count, but stay private. */
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { Roster } from './roster.ts';

type Records = Pick<Roster, 'recordsOf'>;

/**
 * The ID under which a student sends the requests of one round: that of the phone on which they began it. `hasSent`:
 * whether the round has a request with this ID.
 */
export function senderOf(roster: Records, person: PersonId, hasSent: (id: PersonId) => boolean): PersonId {
  return hasSent(person) ? person : (roster.recordsOf(person).findLast(hasSent) ?? person);
}

/** The part of a student's view that says that they have voted, but only on another phone. */
export function earlierVoteOf(
  roster: Records,
  person: PersonId,
  hasVoted: (id: PersonId) => boolean,
): { readonly hasEarlierVote?: true } {
  return !hasVoted(person) && roster.recordsOf(person).some(hasVoted) ? { hasEarlierVote: true } : {};
}
