import { defineMessages } from '#shared/text/define-messages.ts';

/** The exercises in which students design a quorum, and attack another's. */
export const t = defineMessages({
  writeAxis: 'Write waits for (W)',
  readAxis: 'Read waits for (R)',
  votes: '{count, plural, one {# vote} other {# votes}}',
  stale: 'stale',
  fresh: 'fresh',
  write: 'Write {value} to these copies (W = {count})',
  reads: 'How many copies must a read ask? (R)',
  cost: 'W = {w}, R = {r}: you wait for {count, plural, one {# copy} other {# copies}} in all.',
  designed: 'Your write reaches {copies}.',
  target:
    '{isBot, select, true {A bot} other {A classmate}} chose W = {w} and R = {r}. Tap the {r, plural, one {# copy} other {# copies}} that the read reaches.',
  remaining: 'Tap {count} more.',
  made: '{isStale, select, true {Your attack succeeded} other {Your attack failed}}',
  received:
    '{isBot, select, true {A bot} other {A classmate}} {isStale, select, true {broke} other {did not break}} your design',
  written: 'Written (W = {count}): {copies}',
  read: 'Read (R = {count}): {copies}',
  staleRead: 'Stale: the read missed every {value} copy.',
  freshRead: 'Fresh: the read found {value} on {copies}.',
});
