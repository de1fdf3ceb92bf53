import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  'name.pending': 'waiting',
  'name.ok': 'OK',
  'name.not-applied': 'not applied',
  'name.refused': 'refused',
  'name.unanswered': 'unanswered',

  'phrase.pending': 'waiting for an answer',
  'phrase.ok': 'succeeded',

  'meaning.pending': 'No response yet.',
  'meaning.ok': 'It definitely took effect.',
  'meaning.not-applied': 'Nothing was changed: its condition didn’t hold, or there was nothing to change.',
  'meaning.refused': 'The answer was no. It definitely did not take effect.',
  'meaning.unanswered': 'Neither a yes nor a no came back. An unanswered write may still take effect.',
  'meaning.abandoned': 'Neither a yes nor a no came back. Nothing had been written, so it had no effect.',
  'meaning.unknown':
    'Neither a yes nor a no came back. It may have taken effect, may do so later, or may never.',
});
