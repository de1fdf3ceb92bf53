import type { SeenMove } from '#shared/teaching/decisions/decision-view.ts';
import { t } from '#shared/teaching/messages.ts';
import { deedText, moveText } from '../../../text/decisions.ts';
import { counted } from '../../../text/format.ts';

const actor = (node: string, isOwn: boolean): string => (isOwn ? 'You' : `The bot at ${node}`);

/** Text of a lesson that one person plays. */
export const playerWords = {
  step: (step: number, steps: number): string => `Step ${step} of ${steps}`,
  ownNode: (name: string): string => `${name} (you)`,
  youAre: (name: string): string => `You are ${name}`,
  company: (nodes: number, seats: number): string => {
    if (seats > 1) return 'You can send requests from several nodes.';
    if (nodes === 1) return 'It is the only node.';
    return `Bots play the other ${nodes === 2 ? 'node' : `${nodes - 1} nodes`}.`;
  },
  pace: (steps: number): string =>
    `There is no time limit. The lesson has ${counted(steps, { one: 'step', other: 'steps' })}.`,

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
  tryOption: (text: string): string => `Try: ${text}`,
  running: 'Running…',
  endGoal: 'Show the result',
  finish: 'Finish',
  moreLessons: 'More lessons',

  yourTurn: 'Your turn',
  yourDecision: 'Your decision',
  sendFrom: 'Send from',
  ownView: 'You see only what reaches your node.',
  roundOver: 'The round is over.',
  run: (label: string): string => (label === t('run.main') ? 'Your run' : label),

  did: (move: SeenMove, isOwn: boolean): string =>
    deedText(move, isOwn ? 'you' : { name: actor(move.node, isOwn) }),
  move: (move: SeenMove, isOwn: boolean): string =>
    moveText(move, isOwn ? 'you' : { name: actor(move.node, isOwn) }),
  saw: (node: string, isOwn: boolean): string => (isOwn ? 'What you saw' : `What the bot at ${node} saw`),
  yourTeam: 'Your team',
  score: (right: number, of: number): string =>
    `You answered ${right} of ${counted(of, { one: 'question', other: 'questions' })} right.`,
} as const;
