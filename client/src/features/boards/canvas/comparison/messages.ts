import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  'policy.etcd': 'Wait for a majority',
  'policy.last-write-wins': 'Last write wins',
  'policy.vector-clock': 'Keep both versions',
  'policy.primary-replica': 'Any region may lead',
  systemOfRound: 'The system of round {number}',
  systemOfOnlyRound: 'The system of this round',
  otherSystem: 'Another system',
  replaying: 'Replaying your strokes on each system…',
  failed: 'The strokes could not be replayed.',
  title:
    '{strokes, plural, one {Your last round of # stroke} other {Your last round of # strokes}}, replayed on all three systems',
  'title.two':
    '{strokes, plural, one {Your last round of # stroke} other {Your last round of # strokes}}, on both systems',
  majority:
    'That is what a majority is for: only one side can have it, so only one leader can confirm strokes.',
  theorem: 'CAP: in a partition, turn somebody away or risk a broken promise.',
  inconclusive: 'These strokes did not force every system to choose.',
  'sacrifice.availability': 'Gave up availability',
  'sacrifice.consistency': 'Gave up consistency',
  'sacrifice.none': 'The cut cost it nothing here',
  'cost.conflicts': '{count, plural, one {# cell disputed} other {# cells disputed}}',
  'cost.lost': '{count} confirmed, then lost',
  'cost.twice': '{count, plural, one {# cell promised twice} other {# cells promised twice}}',
  'cost.errors': '{count} turned away',
  'cost.errorsAndDelays': '{errors} got an error, {delayed} waited',
  'cost.delayed': '{count} had to wait',
  'cost.none': 'All answered, none lost',
  'cost.errorsAndLate': '{count} turned away, {late} kept despite an error',
  'question.seats': 'Which system would you use to sell concert seats?',
  'question.drawing': 'Which system would you use for a shared drawing?',
  'use.seats': 'Concert seats',
  'use.drawing': 'Shared drawing',
  'chosen.etcd': '“Wait for a majority” got the most votes: no promise is broken, but a cut stops one side.',
  'chosen.last-write-wins':
    '“Last write wins” got the most votes: nobody waits, but a confirmed write can be lost.',
  'chosen.vector-clock': '“Keep both versions” got the most votes: nobody waits, but somebody has to merge.',
  tied: 'The vote is tied.',
  'takeaway.seats': 'Ticket systems usually accept the wait, so that no seat is sold twice.',
  'takeaway.drawing': 'No system is best: choose by what failure costs.',
});
