import { defineMessages } from '#shared/text/define-messages.ts';

/** The frame of every round on a phone. */
export const t = defineMessages({
  slowMotion: 'Slow motion',
  'phase.lobby': 'Lobby',
  'phase.lobby.alone': 'Welcome',
  'phase.design': 'Design',
  'phase.warm-up': 'Warm-up',
  'phase.drop-out': 'Switching off',
  'phase.predict': 'Predict',
  'phase.plan': 'Plan',
  'phase.paint': 'Network cut',
  'phase.catch-up': 'Network healed',
  'phase.reveal': 'Result',
  'phase.merge': 'Merge',
  'phase.auto-merge': 'Merge',
  'phase.compare': 'Comparison',
  'notice.past': 'Your node as it was at {time}',
  'notice.held': 'Your teacher has paused time',
  'notice.hidden': 'Your teacher has hidden the picture',
  'notice.pace': 'Time runs at {pace} speed',
  undelivered:
    '{count, plural, one {# request} other {# requests}} did not reach the server in time: {requests}.',
  'undelivered.cause': 'The cause was your real connection, not the exercise.',
  'undelivered.heading': 'Your requests did not arrive in time',
  'undelivered.cell': 'row {row, number} column {column, number}',
  'undelivered.plan': 'your plan',
  'undelivered.prediction': 'your prediction',
  'undelivered.design': 'your design',
  inside: 'Inside your node',
  freePlay: 'Free play',
});
