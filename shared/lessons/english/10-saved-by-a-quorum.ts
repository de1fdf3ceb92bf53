import type { LessonWords } from '../../teaching/lesson.ts';

export const savedByAQuorum: LessonWords = {
  title: 'No link is cut and no node has crashed. Can a confirmed value get lost?',
  question:
    'Three nodes have a copy each, and all hear each other. Two copies confirm each write, and each read asks two. Somebody at n1 writes red. Seven seconds later somebody at n2 writes blue and is told ok. What do people read after that?',
  choices: [
    'Blue, because it was written last',
    'Red, although it was written first',
    'Sometimes red and sometimes blue',
  ],
  decides:
    'The two reads after both writes. Both found red, although the write of blue had ended ok and nobody had written after it.',
  explains:
    'The clock of n1 is a minute ahead, so red carries a later time than blue. The nodes confirmed the write of blue, compared the two times and kept red. It does not help to ask enough copies if a wrong clock decides which value is the newest. A difference between clocks is called clock skew.',
  hint: 'Do not mention the clock before the vote. Let the class look for the fault in the network first, and then show the clock of n1 on the console, under Node. In etcd, which does not use clocks to order writes, the same requests end with blue. If somebody says that only the clock is to blame: without any wrong clock, a write that has reached only one copy can appear, disappear and appear again.',
  interview: 'Are reads always up to date if W + R > N?',
  answer:
    'No. A wrong clock can let an old value win, and a write that has reached only some copies may be read once and then not again.',
};
