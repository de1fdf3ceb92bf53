import { defineMessages } from '../../text/define-messages.ts';

export const t = defineMessages({
  hidden: 'The picture is hidden.',
  picture: 'The picture: {painted} of {cells} cells painted',
  copy: '{side}’s copy of the picture: {painted} of {cells} cells painted',
  part: '{node}{others, plural, =0 {} other { + #}}',
  cutOff: '{part}: cut off',
  oneWay: 'Messages pass only from {from} to {to}',
  'status.yes': 'Can paint',
  'status.partly': 'Some strokes may fail',
  'status.no': 'Cannot paint',
  'total.yours': 'confirmed',
  'total.kept': 'kept',
  'total.lost': 'confirmed, then lost',
  'total.conflicting': 'confirmed, now disputed',
  'total.error': 'got an error',
  'total.waited': 'had to wait',
  'total.waiting': 'waiting',
  'total.taken': 'already taken',
  'total.late': 'kept despite an error',
  'total.unclear': 'confirmed, not found',
  'total.twice': 'promised twice',
});
