import { defineMessages } from '#shared/text/define-messages.ts';

/** What a lesson says besides its own words. Call it inside `inLessonLanguage`. */
export const t = defineMessages({
  'caption.load': 'Clients send requests to the nodes.',
  'caption.more': '{count, plural, one {{count} more step follows} other {{count} more steps follow}}.',
  'caption.compare': 'The same requests in other runs.',
  'caption.timeout': 'The election timer of {node} fires.',
  'caption.change': 'The cluster changes.',
  'caption.lead': '{node} is asked to become the leader.',
  'caption.join': '{node} is asked to join the cluster.',
  'caption.leave': '{node} is asked to leave the cluster.',
  'caption.request': '{node} sends a request: {request}.',

  phone: 'Phone {number}',
  round: 'Round {number}',
  'score.ok': 'Requests succeeded',
  'score.fail': 'Requests not served',
  'score.damage': 'Things that went wrong',

  'run.main': 'This class',
  'run.cluster': 'Cluster {number}',
  'run.bots': 'One way, played by bots',
  untested: 'Not tested',

  'result.number': 'The answer is {answer}.',
  'result.undecided': 'The run did not decide this question.',
  'result.onPast': 'Graded on what happened before the question was asked.',
  'result.partlyOnPast':
    'In {count} of {of} clusters, graded on what happened before the question was asked.',
  'result.served': '{ok} of {sent}',
  'result.servedOn': '{ok} of {sent} on {group}',
  'result.servedDuringFault': 'Requests that succeeded during the fault: {counts}.',
  'fork.played': 'The lesson continued with “{option}”.',
  'fork.alsoShown': '“{option}” was shown too.',

  'goal.reached': 'The goal was reached.',
  'goal.missed': 'The goal was not reached.',
  'goal.staleRead': '{writer} wrote {written}. Then {reader} read {returned}: a stale read.',
  'goal.failedRead': '{writer}’s write of {written} was confirmed, but {reader}’s read was not served.',
  'goal.survivor': '{adder}’s {item} survived: {remover}’s later remove had not seen that tag.',

  'worlds.read': 'Read',
  'worlds.answer': 'Answer {value}',
  'worlds.error': 'Return an error',
  'worlds.wait': 'Ask {node} and wait',
  'exercise.wrongDetails': 'the rest of the answer is wrong',
  'moments.possible': 'Possible',
  'moments.impossible': 'Impossible',
  'moments.unexplained': 'your moments do not explain every read',
  'moments.unexplainedRead': 'your moments do not explain {client}’s read',
});
