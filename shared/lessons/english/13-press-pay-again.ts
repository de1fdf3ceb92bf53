import type { LessonWords } from '../../teaching/lesson.ts';

export const pressPayAgain: LessonWords = {
  title: 'You press Pay, and no answer comes. Is it safe to press again?',
  question:
    'You have paid 20. You want to pay 20 more and press Pay, but no answer comes. You press again, and again no answer comes. Later the network works as before. How much have you paid in all?',
  choices: [
    '20, because without an answer nothing was paid',
    '60, because both payments arrived',
    '40, because the second press does not count',
  ],
  decides:
    'The sum that was read after the links were healed. Both payments during the cut had ended as info: nobody could tell whether they had happened.',
  explains:
    'Both payments arrived and were counted. Only the answers got lost on their way back. If no answer comes, you cannot know whether the request was lost or the answer. A shop can give each payment a number of its own, so that it counts only once however often you press. An operation that you can safely repeat is called idempotent.',
  hint: 'Ask the student at n4 what was on the screen: info means neither yes nor no. Then ask what the shop could do so that pressing twice does no harm. The same happens in a cluster when too few nodes confirm a write. One of them may have it already, and later everybody reads it.',
  interview: 'You sent a payment and got no answer in time. What now?',
  answer: 'Ask whether it was counted, or send it again with the same number, so that it counts only once.',
};
