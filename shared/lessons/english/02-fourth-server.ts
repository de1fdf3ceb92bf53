import type { LessonWords } from '../../teaching/lesson.ts';

export const fourthServer: LessonWords = {
  title: 'Is a cluster of four nodes safer than one of three?',
  question:
    'A cluster of three nodes goes on as long as two of them hear each other. To be safer, we have added a fourth node. Now we cut the four into two and two, and somebody on each side writes a new value. Which of the two writes succeeds?',
  choices: [
    'Both: two nodes on a side were enough before',
    'Only one: the side that has the leader goes on',
    'Neither: two nodes are not enough any more',
  ],
  decides:
    'The outcomes of the two writes during the cut. Neither of them ended ok. The same cut in a cluster of three leaves two nodes together, and there the write ended ok.',
  explains:
    'More than half of four is three, and neither side had three nodes. A cluster of three can lose one node and go on, and a cluster of four can lose one as well. So the fourth node brought no more safety, only one more node that can fail. The number of failures that a cluster survives is called its fault tolerance.',
  hint: 'Before the vote, ask for the majority of three, four, five and six nodes. Some students count the majority of the nodes that a side can still reach. By that rule both sides would go on, and lesson 5 shows what comes of it.',
  interview:
    'Somebody wants to add a fourth node to an etcd cluster of three, to make it safer. What do you say?',
  answer: 'That it does not help. Four nodes survive one failure, as three do. Five survive two.',
};
