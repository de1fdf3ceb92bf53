import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  invitation: 'How many nodes can we switch off?',
  'invitation.detail': 'Use the switch on your phone, a few at a time. Bots keep painting.',
  painting: '{off, plural, one {# node is off.} other {# nodes are off.}} Painting goes on.',
  'painting.detail': '{on} of {total} nodes are still a majority.',
  electing: 'Enough nodes are on, but none leads.',
  'electing.detail': 'Painting resumes when they have elected a leader.',
  stopped: 'Painting has stopped.',
  'stopped.detail': 'No link is cut, but {on} of {total} nodes are not a majority. Who comes back?',
  'term.painting': 'Quorum',
  'term.electing': 'Election',
  'term.stopped': 'No quorum',
  meter: 'Nodes that are on',
  'meter.on': 'of {total} nodes on',
  'meter.needed': '{needed} needed',
  'meter.value': '{on} of {total} nodes are on, and {needed} are needed',
});
