import { defineMessages } from '#shared/text/define-messages.ts';

/** Why a round ended as it did, on any board. The reasons themselves are in text/reasons. */
export const t = defineMessages({
  'spared.leader': 'Every group could still reach a leader.',
  'spared.alone': 'Every node could answer on its own.',
  'spared.reached': 'Every group could still reach the nodes that it needed.',
  'spared.untried': 'But no request ran into that.',
  'noHarm.cuts': 'The cut harmed nobody.',
  'noHarm.crashes': 'The crashes harmed nobody.',
  crashes: 'Crashes did the harm, not a partition.',
  slowLinks: 'Slow links did the harm, not a partition.',
  'slowLinks.count': 'Slow or lossy links harmed {count, plural, one {# request} other {# requests}}.',
  'noHarm.slowLinks': 'The slow links harmed nobody.',
  'noHarm.slowLinks.detail': 'They caused no error, stale read, lost write or conflict.',
  'crashes.count': 'Crashes harmed {count, plural, one {# request} other {# requests}}.',
  anyway: 'This also happens without cuts and crashes.',
  checking: 'Checking what the crashes did…',
});
