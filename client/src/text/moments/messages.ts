import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  title: 'Moments',
  text: 'Show everybody an earlier moment of this class. Time pauses, students see their own node as it was, and the wall shows the whole cluster.',
  over: 'The class has ended, so moments are shown on the wall only. Students can replay their own node.',
  none: 'There are no moments yet.',
  show: 'Show all',
  showNamed: 'Show everybody {time}: {text}',
  showWall: 'Show',
  showWallNamed: 'Show on the wall {time}: {text}',
  backShort: 'Back',
  back: 'Back to now',
  backToEnd: 'Back to the end',
  wallShows: 'The wall shows {time}.',
  wallAt: 'As it was at {time}',

  leader: '{node} leads',
  leaderInTerm: '{node} leads, term {term}',
  'firstFailure.refused': 'First refused request: {node}, {request}: {error}',
  'firstFailure.unanswered': 'First unanswered request without effect: {node}, {request}: {error}',
});
