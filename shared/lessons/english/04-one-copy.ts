import type { LessonWords } from '../../teaching/lesson.ts';

export const oneCopy: LessonWords = {
  title: 'A single copy can never contradict itself. Does that save us from a cut?',
  question:
    'All data is on one node, n1, in group A. There is no second copy that could ever say something else. We cut all links between A and B. Then two people in B use the data: one reads, the other writes. What happens?',
  choices: [
    'The read shows the value that B has seen last',
    'Both succeed, because nothing can contradict them',
    'Neither succeeds until the links are healed',
  ],
  decides:
    'The outcomes of the requests during the cut. None from group B ended ok, and all from group A did.',
  explains:
    'The node n1 was running and its data was right, but nobody in B could reach it. For them the service was gone. A single copy is always consistent, but it is available only to those who can reach it. That is why no system on a network is “CA”, which means consistent and available whatever happens.',
  hint: 'Somebody may say that the CAP theorem does not apply to a single node. Ask the students in group B whether that helped them. Some vote for the value that B has seen last: ask them on which node it would be kept.',
  interview: 'Can a database be consistent and available at all times?',
  answer: 'No. A single node may look so, until somebody cannot reach it.',
};
