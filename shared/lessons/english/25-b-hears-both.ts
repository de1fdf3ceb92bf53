import type { LessonWords } from '../../teaching/lesson.ts';

export const bHearsBoth: LessonWords = {
  title: 'Three nodes, and one of the links between them is cut. Who has to stop?',
  question:
    'Three nodes, A, B and C, keep the same data. Each write needs a majority, and A is the leader, which every write goes through. We cut the link between A and C. B still hears both of them. Then somebody at each node writes. Whose writes succeed?',
  choices: [
    'Those at A and B, which hear each other',
    'All three, because B passes messages on',
    'Only the one at B, which hears everybody',
    'None, because the network is damaged',
  ],
  decides:
    'The outcomes of the three writes during the cut. Those at A and B ended ok, the one at C did not. If B is the leader, all three end ok.',
  explains:
    'A and B are two of three nodes and go on as before. C can reach only B, which is not the leader and does not pass its messages on to A. If B were the leader, everybody could write with the same link cut. So it matters who leads, and not only which link is cut. If some nodes still hear both sides, this is called a partial partition.',
  hint: 'Draw the three nodes as a triangle and strike out one side. Some texts say that A and C both have to stop here. Ask the student at n1 whether that is true. Then ask which node should be the leader so that nobody has to stop.',
  interview:
    'Two of your three data centres cannot reach each other, but the third one reaches both. Which of them can still write?',
  answer:
    'That depends on where the leader is. If it is in the third one, all of them can. Otherwise one of the two has to stop.',
};
