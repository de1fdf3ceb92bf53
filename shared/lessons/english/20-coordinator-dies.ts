import type { LessonWords } from '../../teaching/lesson.ts';

export const coordinatorDies: LessonWords = {
  title: 'Two nodes have promised to do their part, and nobody tells them to begin. What now?',
  question:
    'Alice sends money to Bob. Their accounts are on two nodes, and a third one, the coordinator, makes sure that both change or neither does. Both nodes have promised to do it. Then the coordinator crashes before it says “now”. Somebody asks how much Alice has. What do they get?',
  choices: [
    'An error, because her account is locked',
    'The new amount, because both nodes agreed',
    'The old amount, because nobody said “now”',
  ],
  decides:
    'The two reads while the coordinator was down. Both failed with “Lock wait timeout exceeded”. After its restart both accounts could be read, and no money was missing.',
  explains:
    'Each node had promised to do what the coordinator decides. Neither of them knew the decision, so neither could make the payment or forget it. Both kept their accounts locked until the coordinator was back. First all promise and then one decides: this is called two-phase commit. It keeps the money right, but a single crash can block it.',
  hint: 'Somebody will say that no answer means no. That is right before a node has promised, and wrong afterwards. Ask what could go wrong if the node of Alice simply forgot the payment. Then ask how the coordinator could be made safer. One answer is a coordinator of several nodes that decides by majority, as in lesson 1.',
  interview: 'Why do many systems avoid two-phase commit?',
  answer:
    'If the coordinator crashes at the wrong moment, everybody who has promised has to wait for it, and their data stays locked.',
};
