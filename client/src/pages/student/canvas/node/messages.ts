import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  'role.leader': 'Leader',
  'role.follower': 'Follows {leader}',
  'role.leaderless': 'No leader',
  'role.cache': 'Watch cache',
  'role.alone': 'Answers alone',
  'role.peer': 'Peer',
  'role.spare': 'Spare',
  'role.paused': 'Paused',
  'role.down': 'Down',
  'rival.title': 'Your copy has changed',
  'rival.both': 'Your node keeps both strokes, and cannot choose between them.',
  'rival.later': 'Your node kept the later of the two strokes.',
  'rival.replaced': 'Your node kept the other painter’s stroke.',
});
