import { defineMessages } from '#shared/text/define-messages.ts';

/** Classes store this English, and programs read it. Counts have no separators, so avoid `#` and `number`. */
export const t = defineMessages({
  question: 'During the cut, both sides paint the same cell. What happens?',
  'question.alone': 'During the cut, you and a bot in B paint the same cell. What happens?',
  'choice.taken': 'One is told “taken” at once',
  'choice.taken.alone': 'One of you is told at once that it’s taken',
  'choice.unavailable': 'Somebody waits or is not served',
  'choice.lost': 'Both get it, then one loses it',
  'choice.conflict': 'Both get it, and both keep it',
  'reason.no-majority':
    '{side} had only {voters} of the {of} nodes, which is not a majority. So {count} of its strokes waited or {count, plural, one {was} other {were}} not served.',
  'reason.no-voting-majority':
    '{side} had only {voters} of the {of} voting nodes, which is not a majority. So {count} of its strokes waited or {count, plural, one {was} other {were}} not served.',
  'reason.no-member-majority':
    '{side} had only {voters} of the {of} hubs, which is not a majority. So {count} of its strokes waited or {count, plural, one {was} other {were}} not served.',
  'reason.unreachable':
    '{count, plural, one {{count} stroke waited or was} other {{count} strokes waited or were}} not served, because the nodes that must agree did not answer in time.',
  'reason.refused':
    '{count, plural, one {{count} stroke was} other {{count} strokes were}} not served, because these settings refuse every stroke.',
  'reason.held-up':
    'This time, {count, plural, one {{count} stroke waited or was} other {{count} strokes waited or were}} not served.',
  'reason.later-won':
    '{count, plural, one {{count} cell was} other {{count} cells were}} promised twice, because neither node had seen the other’s stroke. The later stroke won.',
  'reason.one-kept':
    '{count, plural, one {{count} cell was} other {{count} cells were}} promised twice, because neither node had seen the other’s stroke. Only one of the two survived.',
  'reason.both-kept':
    '{count, plural, one {{count} cell was} other {{count} cells were}} promised twice, because neither node had seen the other’s stroke. So neither could replace the other.',
  'reason.unsettled':
    '{count, plural, one {{count} cell was} other {{count} cells were}} promised twice, and the copies have not settled who wins.',
  'reason.untested': 'No cell was promised twice and no stroke had to wait, so the rule was not tested.',
  'reason.other-rule': 'This cluster follows another rule than the one in the question.',
  'given.leader-in-minority': 'This time, the leader is in A.',
  'given.leader-in-majority': 'This time, the leader is in B.',
  'given.equal-sides': 'This time, neither group is larger.',
  'given.timestamps': 'Each stroke gets a timestamp from its own node’s clock.',
  'given.latest-wins': 'When copies meet, the stroke with the later timestamp wins.',
  'given.fast-clocks': 'This time, A’s clocks run a minute fast.',
  'question.who-paints': 'During the cut, who can paint?',
  'choice.only-a': 'Only A',
  'choice.only-b': 'Only B',
  'choice.both': 'Both sides',
  'choice.nobody': 'Nobody',
  'question.whose-strokes': 'Both sides paint the same cells. Whose strokes survive the heal?',
  'choice.a': 'A’s strokes',
  'choice.b': 'B’s strokes',
  'choice.later': 'Whichever was painted later',
  unmarked: '{reason} No answer is marked right or wrong.',
});
