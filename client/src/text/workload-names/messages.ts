import { defineMessages } from '#shared/text/define-messages.ts';

/**
 * What `displayName` calls the keys and values of the key–value store and the cart outside a lesson. No page imports
 * this: the build puts it in each language’s main file, so that English pages don’t carry it.
 */
export const t = defineMessages({
  colour: 'colour',
  motto: 'motto',
  winner: 'winner',
  red: 'red',
  green: 'green',
  blue: 'blue',
  gold: 'gold',
  cart: 'cart',
  apples: 'apples',
  bread: 'bread',
  cheese: 'cheese',
  dates: 'dates',
  eggs: 'eggs',
  figs: 'figs',
});
