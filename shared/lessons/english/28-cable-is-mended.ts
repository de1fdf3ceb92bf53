import type { LessonWords } from '../../teaching/lesson.ts';

export const cableIsMended: LessonWords = {
  title: 'All links work again, and nobody gets an error. Is everything as it should be?',
  question:
    'Three nodes have a copy each. The value is red. We cut n1 off, and somebody at the other two nodes writes blue. We heal the links and wait for a minute, in which nobody writes anything. Then somebody at n1 reads. What do they see?',
  choices: [
    'Blue, because the copies agree by now',
    'Red, because nobody has told n1',
    'An error, because n1 has missed something',
  ],
  decides:
    'The read at n1 a minute after the links were healed. It found red. Only after somebody had asked for a repair did n1 say blue.',
  explains:
    'Copies do not become equal by themselves. Somebody has to send the missed write again, or to compare the copies and replace the old one. In this cluster both are switched off, and no error told anybody. With the usual settings of Cassandra, n1 would have said blue. To find and replace old copies is called a repair.',
  hint: 'Tell the class only after the vote that two settings are switched off here: maxHintWindow is 0 and readRepair is NONE. The usual settings do not always help either: Cassandra keeps missed writes for three hours, and after a longer cut somebody has to start a repair. Ask what a screen in the office would have to show so that somebody notices.',
  interview: 'What do you measure in a database whose copies may differ for a while?',
  answer: 'How far they are behind. Errors do not show it, because no request fails.',
};
