import { defineMessages } from '#shared/text/define-messages.ts';

/** The wall’s headlines about a read in free play. A `level` is a database’s own word, such as QUORUM. */
export const t = defineMessages({
  'term.stale': 'Stale read',
  'term.failed': 'Unavailable',
  stale: '{node} read {got}, although {confirmed} was confirmed.',
  'stale.why': 'The write at {writer} was confirmed before this read began, but the answer missed it.',
  outdated: 'The read at {node} was out of date.',
  'outdated.why': 'It missed a change that was confirmed before the read began.',
  someStale: 'Some reads miss confirmed writes.',
  refused: 'The read at {node} was refused.',
  unanswered: 'The read at {node} went unanswered.',
  'refused.level': 'The {level} read at {node} was refused.',
  'unanswered.level': 'The {level} read at {node} went unanswered.',
  'failed.no-quorum': 'It needed more nodes than {node} could reach.',
  'failed.timeout': 'The nodes that it needed did not answer in time.',
});
