import { defineMessages } from '#shared/text/define-messages.ts';

/** The nodes that are crashed or paused, on any board and any screen. */
export const t = defineMessages({
  named: '{nodes} {count, plural, one {is} other {are}} down.',
  counted: '{count, number} nodes are down.',
  'only.strokes':
    '{count, plural, one {Only that node holds} other {Only those nodes hold}} {held, plural, one {# stroke} other {# strokes}}.',
  'only.price': '{count, plural, one {Only that node holds} other {Only those nodes hold}} the latest price.',
  'only.records':
    '{count, plural, one {Only that node holds} other {Only those nodes hold}} the latest version of {held, plural, one {# record} other {# records}}.',
});
