import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  predict: 'Make your prediction',
  marked: 'Question for a mark',
  again: 'What do you think now?',
  poll: 'Question',
  secondVote: 'Talk to your neighbours, then vote again',
  closed: 'Voting is closed',
  'closed.alone': 'Your answer is final',
  choose: 'Tap an answer. You can change it until voting closes.',
  'choose.alone': 'Tap an answer.',
  unsent: 'This answer is not sent yet.',
  edited: 'This change is not sent yet. Your earlier answer still counts.',
  sending: 'Sending your answer…',
  offline: 'You are offline. Your answer will be sent when you reconnect.',
  received: 'Your answer is in. You can change it until voting closes.',
  'received.alone': 'Your answer is in. You can change it until you go on.',
  final: 'Your answer is in. Look at the wall.',
  'final.alone': 'Your answer is in.',
  noAnswer: 'No vote since you joined. Look at the wall.',
  earlierVote: 'What you chose on your other phone counts. It is private, so it is not shown here.',
  'earlierVote.open':
    'What you chose on your other phone counts, but is not shown here. You can choose again.',
  'lost.not-sent': 'Your answer was not sent before voting closed.',
  'lost.unconfirmed': 'The connection dropped as you voted. Your answer may not have been counted.',
  dismiss: 'Dismiss',

  notWhole: 'Enter a whole number, in digits.',
  outOfRange: 'Enter a number from {min} to {max}.',
  sendNumber: 'Answer',
  yourAnswer: 'Your answer',

  goal: 'Your goal',
  goalOpen: 'Send requests to make it happen.',

  'verdict.right': 'You called it.',
  'verdict.wrong': 'Not this time.',
  'verdict.neutral': 'The result',
  'goalVerdict.right': 'Goal reached.',
  'goalVerdict.wrong': 'Goal not reached.',
  notGraded: 'The run did not decide it, so no answer is right or wrong.',
  didNotVote: 'No vote since you joined.',
  why: 'Why',
  changed:
    'Extra requests or faults changed the outcome in your cluster. Answers are graded on the question as it was asked.',

  loading: 'Loading…',

  'label.yourAnswer': 'Your answer:',
  'label.rightAnswer': 'The right answer:',
  'label.answer': 'Answer:',
  'label.result': 'The result:',
  'label.goal': 'Your goal:',
});
