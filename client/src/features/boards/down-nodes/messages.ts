import { defineMessages } from '#shared/text/define-messages.ts';

/** The nodes that are crashed or paused, on any board and any screen. */
export const t = defineMessages({
  named: '{nodes} {count, plural, one {is} other {are}} down.',
  counted: '{count, number} nodes are down.',
  'only.strokes':
    '{held, plural, one {# stroke exists} other {# strokes exist}} only on {count, plural, one {that node} other {those nodes}}.',
  'only.price': 'The latest price exists only on {count, plural, one {that node} other {those nodes}}.',
  'only.records':
    'The latest version of {held, plural, one {# record} other {# records}} exists only on {count, plural, one {that node} other {those nodes}}.',
});
