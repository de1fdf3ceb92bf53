import type { LessonWords } from '../../teaching/lesson.ts';

export const whoMayWrite: LessonWords = {
  title: 'We cut the class in two. Which side can still save something?',
  question:
    'Five nodes keep the same data. Group A has two of them, group B has three. The leader, which every write goes through, is in A. We cut all links between A and B. Then somebody on each side writes a new value. Which of the two writes succeeds?',
  choices: [
    'Neither: the whole cluster waits for the links',
    'Only the one in B, which has three of the five nodes',
    'Only the one in A, which has the leader',
    'Both: each side goes on by itself',
  ],
  decides:
    'The outcomes of the two writes during the cut. The write in B ended ok, and the write in A did not.',
  explains:
    'A write counts as soon as a majority of all five nodes has it. B has three, so it chose a new leader and went on. A has two, and a leader without a majority can save nothing. The number of nodes that must agree is called a quorum.',
  hint: 'Many expect the side with the leader to win. Ask the student at n1 to read the answer aloud: it does not say that the write failed. It ended as info, because nobody can tell. Then ask somebody in group B whether the cluster was ever down.',
  interview: 'What stops working in a cluster with a majority rule when the network is cut?',
  answer: 'Only the side without a majority of the nodes, and only while the cut lasts.',
};
