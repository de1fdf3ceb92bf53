import { defineMessages } from '#shared/text/define-messages.ts';

/** A lesson that one person plays. */
export const t = defineMessages({
  step: 'Step {step} of {steps}',
  ownNode: '{name} (you)',
  youAre: 'You are {name}',
  severalSeats: 'You can send requests from several nodes.',
  company:
    '{others, plural, =0 {It is the only node.} one {Bots play the other node.} other {Bots play the other # nodes.}}',
  pace: 'There is no time limit. The lesson has {steps, plural, one {# step} other {# steps}}.',
  modelWritten: 'Translated by an AI model',

  controls: 'Lesson controls',
  start: 'Start',
  back: 'Back',
  again: 'Play the animation again',
  next: 'Next',
  reveal: 'See what happened',
  choose: 'Choose an answer',
  finishAnswer: 'Answer above first',
  confirm: 'Confirm answer',
  chooseOption: 'Choose an option',
  playOption: 'See what happens',
  otherOptions: 'Other options',
  tryOption: 'Try: {option}',
  running: 'Running…',
  endGoal: 'Show the result',
  finish: 'Finish',
  moreLessons: 'More lessons',

  yourTurn: 'Your turn',
  turnLead: 'Your turn.',
  yourDecision: 'Your decision',
  sendFrom: 'Send from',
  ownView: 'You see only what reaches your node.',
  roundOver: 'The round is over.',
  yourRun: 'Your run',
  bot: 'The bot at {node}',
  youSaw: 'What you saw:',
  botSaw: 'What the bot at {node} saw:',
  yourTeam: 'Your team',
  score: 'You answered {right} of {of, plural, one {# question} other {# questions}} right.',
});
