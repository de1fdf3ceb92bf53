import { defineMessages } from '#shared/text/define-messages.ts';

/** The map of groups and links. */
export const t = defineMessages({
  title: 'Groups and links',
  links: 'Links between {a} and {b}',
  leader: 'leader {node}',

  'state.up': 'up',
  'state.cut': 'cut',
  'state.partly': 'partly cut',
  'state.flapping': 'flapping',
  oneWay: 'one way only, from {from} to {to}',
  only: 'only {from} to {to}',
  delay: '{ms} ms',
  loss: '{percent, number} % lost',
  lossFigure: '−{percent, number} %',

  'caption.cut': 'Cut:',
  'caption.one-way': 'One way only:',
  'caption.partly': 'Partly cut:',
  'caption.flapping': 'Flapping:',
  'caption.poor': 'Slow or lossy:',

  'service.yes': 'served',
  'service.partly': 'partly served',
  'service.no': 'not served',

  'action.cut': 'Press to cut.',
  'action.heal': 'Press to heal.',
  'action.one-way': 'Press to let messages pass one way only.',
  'action.reverse': 'Press to reverse the direction.',
  'action.slow': 'Press to slow down.',
  'action.restore': 'Press to restore full speed.',

  tools: 'What a tap on a link does',
  'tool.cut': 'Cut',
  'tool.one-way': 'One way',
  'tool.slow': 'Slow',
  'hint.cut': 'Tap a link to cut or heal it.',
  'hint.one-way': 'Tap a link. Tap again to reverse it.',
  'hint.slow': 'Tap a link to slow or restore it.',
});
