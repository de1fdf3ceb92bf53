import type { LessonWords } from '../../teaching/lesson.ts';

export const whoDecides: LessonWords = {
  title: 'Two values were written during a cut. Can the system know which one is right?',
  question:
    'Each value comes with a note of the earlier writes that its writer knew of. During a cut somebody in group A writes blue and then navy. Later somebody in group B writes green. After the links are healed, somebody reads. What do they see?',
  choices: [
    'Navy and green, both at once',
    'Navy, because A has written twice',
    'Green, because it was written last',
  ],
  decides:
    'The number of values that the first read found after the links were healed. Later somebody wrote teal, and from then on there was one value again.',
  explains:
    'The writer of navy knew of blue, so navy replaces blue. The writers of navy and green did not know of each other, and the notes say no more than that. So the system can find such a conflict but cannot solve it. It keeps both values until somebody writes a new one. The notes are called vector clocks.',
  hint: 'Ask why nobody sees blue any more, while navy and green are both there. Students who can answer that have understood the lesson. Then the student at n4 writes teal, and the conflict is over: ask the class who should have the right to do that.',
  interview: 'What does a vector clock tell you that a timestamp does not?',
  answer: 'Whether one writer knew of the other. It does not tell which of the two values is right.',
};
