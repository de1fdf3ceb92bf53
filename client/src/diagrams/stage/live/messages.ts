import { defineMessages } from '#shared/text/define-messages.ts';

/** The controls on a live cluster’s picture. */
export const t = defineMessages({
  'status.yes': 'Can write',
  'status.partly': 'Serves only some writes',
  'status.no': 'Cannot write',
  'status.onlyReads': 'Can only read',
  'status.reads': 'Can read; writes untested',
  'status.someReads': 'Serves only some reads',
  'status.unknown': 'No result yet',
  'count.answered': 'answered',
  'count.refused': 'refused',
  'count.unanswered': 'unanswered',
  'count.waiting': 'waiting',
  noValues: 'Nothing is stored here.',
  title: 'On the picture',

  'hint.cut': 'Swipe between nodes to cut.',
  'hint.heal': 'Tap a cut to heal it.',
  'hint.move': 'Drag a node to another group.',
  'hint.node': 'Tap a node to crash, pause or inspect it.',

  keyboard: 'Press X on nodes to mark them, then Tab to cut them off.',
  cutOff: 'Cut off {nodes}',
  heal: 'Heal the cut between {from} and {to}',
  show: 'Show',

  'views.copies': 'Copies',
  'views.quorum': 'Quorums',
  'views.clocks': 'Timestamps',
  'views.siblings': 'Siblings',
  'views.lease': 'Lock and lease',
  'views.locks': 'Two-phase commit',
  'views.log': 'Logs',
  'views.replies': 'Lost replies',
  'views.availability': 'Availability',
  'views.latency': 'Latency',
  'views.seats': 'Seats sold',
  nodes: '{count, plural, one {# node} other {# nodes}}',
});
