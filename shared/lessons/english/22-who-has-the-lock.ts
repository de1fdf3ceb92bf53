import type { LessonWords } from '../../teaching/lesson.ts';

export const whoHasTheLock: LessonWords = {
  title: 'Ana has the lock, and her computer freezes. Is her page still safe?',
  question:
    'Only the person who has the lock may write on a page. Ana has it and writes a line. Then her node freezes for 20 seconds. Meanwhile Ben asks for the lock and writes a line in place of hers. Ana’s node wakes up, and she writes her next line. Which line is there now?',
  choices: [
    'Ben’s line, because the lock is his now',
    'Ana’s second line, because nobody stops her',
    'Ana’s first line, because the lock was hers',
  ],
  decides:
    'The line that was read at the end. It was the second one of Ana. If the page checks the number that comes with each lock, it refuses her line, and the line of Ben stays.',
  explains:
    'A lock has to run out at some time, or else a frozen node would keep it for ever. Ana’s node could not notice this, because no time had passed for it. So it wrote as if it still had the lock. The page can protect itself: each new owner of the lock gets a higher number, and the page refuses lower ones. Such a number is called a fencing token.',
  hint: 'Let the student at n3 close their eyes while the node is frozen, and then go on as if nothing had happened. No link is cut in this lesson: a frozen node hears nobody either. In the replay, press “What if …” and switch on the setting checkTokens: now the page refuses Ana’s second line.',
  interview: 'A program has a distributed lock and freezes for a minute. What can go wrong?',
  answer:
    'It writes after the lock has run out, when somebody else has it already. To prevent that, each write carries a number that is checked.',
};
