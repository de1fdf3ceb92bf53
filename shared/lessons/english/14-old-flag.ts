import type { LessonWords } from '../../teaching/lesson.ts';

export const oldFlag: LessonWords = {
  title: 'A feature was switched off for everybody. Can a node still say that it is on?',
  question:
    'Many programs ask ZooKeeper, a cluster of five nodes, whether a new feature is on. It is on. We cut two of the nodes off, and the other three switch the feature off. Two seconds later a program asks one of the two. What does it hear?',
  choices: ['That the feature is on', 'An error, and no answer', 'That the feature is off'],
  decides:
    'The first read in group A after the feature was switched off. It ended ok and found “on”. Two more reads there failed.',
  explains:
    'In ZooKeeper each node answers reads from its own memory. A few seconds after the cut this node had not noticed anything, so it said what it knew. The second read asked it to catch up with the others first, and then the answer was an error. An answer that was right once and is wrong now is called a stale read.',
  hint: 'There is no need to hurry: time stands still until the student at n1 has asked. Many students trust ZooKeeper never to be wrong. All its nodes make the same changes in the same order, but some make them later than others. Ask for a setting where an old answer does no harm, and for one where it does.',
  interview: 'Can ZooKeeper answer with old data?',
  answer: 'Yes. Each node reads from its own memory, which may be behind, unless you call sync first.',
};
