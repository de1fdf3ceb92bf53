import type { LessonWords } from '../../teaching/lesson.ts';

export const twoQuorums: LessonWords = {
  title: 'Each write needs two nodes that confirm it. Can both sides of a cut find two?',
  question:
    'This system keeps each value on three of its six nodes. Two nodes have to confirm a write, and two have to answer a read. We cut the six nodes into three and three. Then somebody on each side writes a new value. What happens?',
  choices: [
    'Both writes succeed: each side has two nodes',
    'Both writes fail: no side has a majority of six',
    'One succeeds: one side has two of the three copies',
  ],
  decides:
    'The outcomes of the two writes during the cut. Both ended ok, and after the links were healed a read found both values.',
  explains:
    'If a node that keeps a value cannot be reached, another node takes its place for a while. So each side found two nodes, but they were not the same two. People on one side could not read what was written on the other. The rule W + R > N of lesson 9 does not allow for substitutes. A group of nodes that may include substitutes is called a sloppy quorum.',
  hint: 'Let the class say which three nodes keep the value, and who confirmed the write on the other side. In the replay, press “What if …” and switch off the setting sloppy: some of the requests during the cut no longer succeed. Ask which of the two a shop wants for its carts.',
  interview: 'Why would a database let other nodes confirm a write in place of those that keep the data?',
  answer: 'So that people can write during a cut. The price is that reads may miss what they wrote.',
};
