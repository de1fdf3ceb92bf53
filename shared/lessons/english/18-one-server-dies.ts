import type { LessonWords } from '../../teaching/lesson.ts';

export const oneServerDies: LessonWords = {
  title: 'A node has crashed. Is the database down, or only a part of it?',
  question:
    'HBase spreads its rows over five nodes, and each row is on one of them. The node with the row “juice” crashes. The row “apple” is on another node. A few seconds later somebody writes to both rows. What becomes of the two writes?',
  choices: [
    'Apple is written at once, juice after a long wait',
    'Both are written at once, because others take over',
    'Neither is written, because a node is missing',
    'Apple is written at once, juice never',
  ],
  decides:
    'The time that the two writes took after the crash. The write of apple ended ok within 5 seconds, the write of juice only after more than 20.',
  explains:
    'The other nodes first had to make sure that the node had really crashed. Then one of them took over its rows and read its log, so that nothing was lost. Only people who needed these rows had to wait. So it is not enough to say that a database is down: say which part, and for how long. The change to another node is called a failover.',
  hint: 'Time runs faster while nobody has to press anything, so the wait looks short. Ask the student at n1 how long the write of juice really took. Then ask how long a service may be down if it promises 99.99 %: it is 53 minutes in a year. In etcd everybody needs the leader, but a few seconds after it has crashed there is a new one.',
  interview: 'One node of your database crashes. What do people notice?',
  answer:
    'Those who need the data of that node have to wait until another node has taken it over. All others notice nothing.',
};
