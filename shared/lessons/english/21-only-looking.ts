import type { LessonWords } from '../../teaching/lesson.ts';

export const onlyLooking: LessonWords = {
  title: 'We only want to look at an account. What harm can an old answer do?',
  question:
    'There is 90 on the account of Alice. Each node has a copy of it, but payments go through one node in group A. We cut all links between A and B, and in A she pays 80. A shop in B wants to know how much she has, and asks the node next to it. What does it hear?',
  choices: ['10, which is right', 'An error, and no amount', '90, which is wrong'],
  decides:
    'The first read in group B during the cut. It ended ok and found 90. The second read there asked the node that takes the payments, and failed.',
  explains:
    'The node in B had not heard of the payment, so it said what it knew. An old amount on a screen does little harm. A shop that relies on it sells something that Alice cannot pay. So ask first what somebody will do with the answer, and then whether it may be old. The time by which a copy is behind is called replication lag.',
  hint: 'Make two columns on the board: answers that people only look at, and answers that somebody relies on. Let the class fill them with examples from an app that all of them use. Some answers will move from one column to the other while they talk.',
  interview: 'Which reads in your system may be out of date?',
  answer:
    'Sort them by what people do with the result. An old balance does little harm on a screen, and much harm if a payment depends on it.',
};
