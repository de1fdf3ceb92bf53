import { defineMessages } from '../../text/define-messages.ts';

/** What became of a class’s writes, and what each system kept and gave up. */
export const t = defineMessages({
  title: 'What happened to the writes',
  act: 'Act {number}',
  titledAct: 'Act {number}: {title}',
  clusters: '{count, plural, one {# cluster} other {# clusters}}',
  writesOnly: 'These counts cover writes only. The replay’s judge checks for stale reads.',
  none: 'Nobody wrote anything.',

  'ends.ok': 'OK',
  'ends.fail': 'failed',
  'ends.info': 'unknown',
  'ends.lost': 'lost',

  'means.ok': 'It definitely took effect.',
  'means.fail': 'It definitely did not take effect.',
  'means.info': 'It may have taken effect, may do so later, or may never.',
  'means.lost': 'The write was confirmed, and is gone in a way that a single copy could not explain.',

  conflicts: '{count, plural, one {# conflict} other {# conflicts}}',
  replay: 'Replay',
  replayOf: 'Replay of act {act}: {system}',

  'consistency.kept': 'Kept consistency',
  'consistency.given-up': 'Gave up consistency',
  'consistency.untested': 'Not tested: consistency',

  'availability.kept': 'Kept availability',
  'availability.given-up': 'Gave up availability',
  'availability.untested': 'Not tested: availability',

  'evidence.oneCopy': 'It answered like a single copy.',
  'evidence.unsettled': 'The requests of this run do not settle it.',
  'evidence.lost': '{lost, plural, one {# confirmed write} other {# confirmed writes}} lost.',
  'evidence.stale': '{stale, plural, one {# stale read} other {# stale reads}}.',
  'evidence.conflicts': '{conflicts, plural, one {# conflict} other {# conflicts}}.',
  'evidence.noSingleCopy': 'No single copy could have given these answers.',
  'evidence.untried': 'Not every side tried to write.',
  'evidence.served':
    'It served {served} of {requests, plural, one {# request} other {# requests}} during the partition.',

  'seen.either': 'You saw consistency without availability, and the reverse.',
  'seen.consistency': 'You saw consistency without availability.',
  'seen.availability': 'You saw availability without consistency.',

  theorem: 'The CAP theorem: during a network partition, no system can guarantee both.',
});
