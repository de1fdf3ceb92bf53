import { defineMessages } from '#shared/text/define-messages.ts';

/** The headings of a teacher’s notes, and the notes that several rounds share. A teacher reads most of them aloud. */
export const t = defineMessages({
  'title.say': 'Say',
  'title.ask': 'Ask the class',
  'title.answer': 'The answer',
  'title.reply': 'To those who predicted: {choice}',
  'title.private': 'Only for you',
  'title.then': 'Then',

  join: 'A large database keeps copies of its data on many computers, which are called nodes. Your phones are those nodes. If you have not joined yet, scan the code on the wall.',
  'join.then': 'Open the wall, and start once most have joined. Latecomers can join at any time.',
  unplanned:
    'These are not the faults that the round was planned for, so the usual outcome may not hold. The wall says what is really happening.',
  healed: 'The network is healed, so the nodes can exchange what they missed.',

  'slowMotion.say': 'Let’s follow a single request in slow motion, and see what each node knew at the time.',
  'slowMotion.end': 'That is how it ended. Who can tell the story again, step by step?',
  'slowMotion.ask': 'What do you think happens next?',
  'slowMotion.answer': 'The next step shows it. Pause the slow motion if the class needs time to think.',

  'again.answer': 'Yes. The database follows the same rule, so let’s see whether the result is the same.',
  'timeout.question': 'Does a timeout mean that the write did not happen?',
  'timeout.answer':
    'No. After a timeout, the sender does not know. The write may still arrive, and take effect after the heal. To retry safely, the sender repeats a request ID, so that the database can recognise a duplicate.',
  'marks.question': 'Why are there more refused and unanswered strokes than marks in the picture?',
  'marks.answer':
    'The number counts strokes, and a mark stands for a cell. A stroke that is not served leaves its cell free, so several people can try the same one.',
  'letters.question': 'What does CAP stand for?',
  'letters.answer':
    'Consistency: all copies act like a single copy. Availability: every running node carries out its requests. Partition tolerance: the system keeps its promise although messages are lost. During a partition, a database cannot promise both C and A.',
  'reliable.question': 'Why not build a network that never fails?',
  'reliable.answer':
    'Nobody can. Cables break, switches are misconfigured, and an overloaded node looks just like a cut link. Better networks make partitions rare, but a database must still decide what to do during one.',
});
