import type { LessonWords } from '../../teaching/lesson.ts';

export const pressLikeTogether: LessonWords = {
  title: 'Can a counter lose likes although everybody was told ok?',
  question:
    'Nothing is cut. Five nodes keep a counter, and it says 0. Each read and each write asks a majority of them, so that nobody misses a finished write. Five people press Like within half a second, and all are told ok. What does the counter say then?',
  choices: [
    'Five, because each like was confirmed',
    'More than five, because some count twice',
    'Fewer than five, because some get lost',
  ],
  decides: 'The number that somebody read at the end. It was not five, although all five likes had ended ok.',
  explains:
    'A node counts a like in two steps: it reads the number, and then it writes a number that is one higher. Here several nodes read the same number before anybody had written, so they wrote the same result. Each step was right by itself, but nothing kept others out between the two. This is called a lost update.',
  hint: 'The five students get their cards one after the other, and time stands still in between. For the cluster they press within half a second. Then show a counter that loses nothing: in the system “Textbook: transactional outbox” all five likes arrive, even if the class is cut in two. Without its setting deduplicate, one like can count several times.',
  interview: 'Many people press the same button, on many nodes. How do you count that?',
  answer:
    'With one operation that adds, and not with a read and then a write. Two people who read the same number would both write the same next one.',
};
