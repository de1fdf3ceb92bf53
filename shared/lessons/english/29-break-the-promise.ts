import type { LessonWords } from '../../teaching/lesson.ts';

export const breakThePromise: LessonWords = {
  title: 'We promise that nine of ten requests succeed. Which accident breaks the promise?',
  question:
    'We promise that 90 of 100 requests to running nodes succeed. Two things can go wrong, each for a minute. Either the leader of our five nodes crashes. Or two of the nodes are cut off from the other three, and no node crashes. What breaks our promise?',
  choices: ['Only the crash', 'Neither of the two', 'Both of them', 'Only the cut'],
  decides:
    'The share of requests to running nodes that ended ok. It was at least 90 % with the crash, and less with the cut. The class sees the crash, and bots play the cut.',
  explains:
    'After the crash the other four nodes soon had a new leader and went on. During the cut two nodes were running, but they had no majority. For a whole minute, most people who asked them got an error or no answer. A fault that looks small can do more harm than a crash, and you find out only by trying. A promise in numbers, made to customers, is called a service level agreement (SLA).',
  hint: 'Nobody gets a card in this lesson: bots send all the requests. Afterwards, let each team plan a fault of at most a minute that brings the share as low as possible. Try the plans in a new classroom with bots, and have the winners explain theirs.',
  interview: 'How do you know that your system keeps its promises when the network fails?',
  answer: 'Write the promise down as a number. Then cause the fault on purpose, and measure.',
};
