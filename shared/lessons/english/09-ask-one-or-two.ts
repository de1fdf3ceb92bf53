import type { LessonWords } from '../../teaching/lesson.ts';

export const askOneOrTwo: LessonWords = {
  title: 'Three nodes have a copy of the data. How many of them should you ask?',
  question:
    'Three nodes have a copy each. The value is red. We cut n1 off from the other two, and these two replace red by green. Then somebody at n1 reads twice. The first read asks for one copy, the second read asks for two. What do they get?',
  choices: [
    'Green, and then green again',
    'Red, and then green',
    'An error, and then another error',
    'Red, and then an error',
  ],
  decides: 'The two reads at n1 during the cut. The first one found red, and the second one failed.',
  explains:
    'For the first read, n1 asked only itself, and its copy was old. For the second read it needed another copy and could reach none, so it refused. Green is on two of three copies, and therefore any two copies include one that has it. The rule is W + R > N: the copies that confirm a write (W) and the copies that a read asks (R) are together more than all copies (N).',
  hint: 'Draw three circles on the board. One student marks two copies that were written, another one marks two copies that are read: at least one copy has both marks. Then compare two settings for five copies: W = 3 with R = 3, and W = 5 with R = 1. Which of them can still write when a node has crashed?',
  interview: 'What do you gain if W + R > N, and what do you pay?',
  answer:
    'Each read reaches a copy that has the last confirmed write. The price is that a request fails if it cannot reach enough copies.',
};
