import type { LessonWords } from '../../teaching/lesson.ts';

export const acrossTheWorld: LessonWords = {
  title: 'Copies on three continents, and nothing is broken. How long do they differ?',
  question:
    'Five nodes are in America, Europe and Asia, and nothing is broken. One system confirms a write when a majority has it. Another system confirms it at once and tells the other continents afterwards. For how long do the copies of this second system differ at most?',
  choices: ['For less than a second', 'For some seconds, up to a minute', 'For more than a minute'],
  decides:
    'The longest time for which copies differed in the second system, which bots play. Each of its writes took at most 5 milliseconds. In the first system, which the class plays, each write took at least 60.',
  explains:
    'A message reaches any continent in a part of a second, so the copies soon agree again. The first system makes people wait for these messages at each write. The second one does not, but for a moment somebody far away may read an old value. So there is something to choose even when nothing is broken: quick answers or equal copies. The rule that adds this choice to the CAP theorem is called PACELC.',
  hint: 'Let the students at n1, n3 and n5 compare how long their writes took. Then ask why they differ. Somebody may say that copies which agree “eventually” are slow to agree. Here they are not, but the word promises no time at all, as lesson 28 shows.',
  interview: 'What does strong consistency cost when nothing is broken?',
  answer: 'Each write waits for other nodes, and the wait grows with the distance.',
};
