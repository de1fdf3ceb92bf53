import type { LessonWords } from '../../teaching/lesson.ts';

export const bothSaidYes: LessonWords = {
  title: 'Two different values were accepted during a cut. Which one survives?',
  question:
    'The value is red. We cut the class in two, and this time each node accepts each write at once. Group B, with three nodes, writes green. A little later group A, with two nodes, writes blue. Then the links are healed. What do people read now?',
  choices: [
    'Green, because more nodes have it',
    'Red, because green and blue cancel out',
    'Each group still reads its own value',
    'Blue, because it was written last',
  ],
  decides:
    'The value that all nodes hold after the links were healed. Before that, each request during the cut had ended ok.',
  explains:
    'Each value carries the time at which it was written. When the two groups hear each other again, the later value stays and the other one is deleted. So the green value was accepted and then lost, and nobody told the person who wrote it. This rule is called last write wins.',
  hint: 'Many vote for green, because the larger group won in lesson 1. In this system nobody counts nodes. Ask the student at n4, who wrote green, what the screen said then and what it says now. Then ask the class how this person could have noticed.',
  interview: 'A database accepts writes on both sides of a partition. What happens to them afterwards?',
  answer:
    'A rule of the database chooses one of them, for example the one with the later time. The other one is gone, and its author, who was told ok, hears nothing of it.',
};
