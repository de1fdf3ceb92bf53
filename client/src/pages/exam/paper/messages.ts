import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  name: 'Name:',
  version: 'Version {letter}',
  code: 'Exam code {code}',
  page: 'Page {page, number} of {pages, number}',
  blankPage: 'This page has no questions.',
  score: 'Points: ______ of {total, number}',
  'marking.point': 'Each question is worth 1 point.',
  'marking.set':
    'In “Tick all that apply”, the right choices share that point equally, and the wrong choices share a deduction of 1 point. No question scores below 0.',
  'marking.none': 'Wrongly ticking “{none}” costs the whole point.',
  'ticks.set': 'Each right tick: +{gain}. Each wrong tick: −{loss}.',
  'ticks.none': '“{none}”: −1.',
  keyTitle: 'Answer key: {title}',
  down: 'down',
  'history.bars': 'Each request’s bar runs from its start to its end.',
});
