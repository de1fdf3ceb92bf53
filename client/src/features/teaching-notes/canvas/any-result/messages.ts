import { defineMessages } from '#shared/text/define-messages.ts';

/** A teacher’s notes for a painted round whose result its own notes do not cover. They are read aloud. */
export const t = defineMessages({
  lookAtPhone: 'Look at your phone. It shows what became of each of your strokes.',
  nobodyPainted: 'Nobody painted this time, so we could not see what the database does with a stroke.',
  'broken.ask': 'How could the database say “yours”, and be wrong?',
  'broken.answer':
    'It confirmed a stroke without hearing from the nodes beyond the cut. That keeps a database available, but gives up consistency.',
  'refused.ask': 'Why were some strokes not served, or only after a wait?',
  'refused.answer':
    'Their nodes needed an answer from a node beyond a cut link. Rather than guess, the database left those strokes unconfirmed. That is giving up availability.',
  'crashes.ask': 'Why did the crashes keep some strokes from being confirmed?',
  'crashes.answer':
    'A node that is down cannot answer. Its own strokes are not served, and neither is any stroke that needs its agreement.',
  'harmless.ask': 'The cut did no harm this time. Does that prove that the database is safe?',
  'harmless.answer':
    'No. These strokes did not force it to choose. The real test is a complete partition in which both sides paint the same cell.',
});
