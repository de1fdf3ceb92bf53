import { defineMessages } from '../../../text/define-messages.ts';

export const t = defineMessages({
  suspense: 'What became of your strokes?',
  save: 'Save your story now: tap “{button}” on your phone.',
  voted: 'This is how you voted.',
  findOut: 'Now let’s cut the network and find out.',
  rule: 'The system’s rule',
  predictions: 'Your predictions',
  wereRight: '{count} of {voters} predicted it.',
  'clocks.title': 'New: vector clocks',
  'clocks.waiting':
    'A stroke’s clock says what its node had seen. Waiting for both sides to paint the same cell…',
  'clocks.cell': 'Both sides painted row {row}, column {column}:',
  'clocks.stroke': '{node} had seen only its own stroke.',
  'clocks.concurrent': 'Neither clock includes the other, so neither stroke counts as later.',
});
