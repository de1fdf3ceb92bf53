import type { LessonWords } from '../../teaching/lesson.ts';

export const mongoSaidOk: LessonWords = {
  title: 'The database has said ok. Can it take that back?',
  question:
    'In MongoDB one node, the primary, takes all writes. The value is red. We cut the primary and one other node off from the other three. Three seconds later somebody writes blue, and only the primary has to confirm it. Later the links are healed. What became of blue?',
  choices: [
    'It was accepted, and everybody reads it',
    'It was refused, because three nodes were missing',
    'It was accepted, and is there beside red',
    'It was accepted, and is gone: the value is red',
  ],
  decides:
    'The value that was read after the links were healed. It was red, although the write of blue had ended ok. No node had blue any more.',
  explains:
    'This write asked for the confirmation of one node only, so the primary said ok by itself. The other three nodes could not reach it and chose a new primary. After the links were healed, the old primary had to undo what the new one had never seen. This is called a rollback. A write can also ask for a majority, and then it is confirmed only when it is safe.',
  hint: 'The write is sent with the option w 1, which means that one node is enough. Ask the class what they would choose for an order in a shop, and what for a like. With w majority, the same write gets its answer only after the links are healed, and nothing is lost. During the cut, nobody in group B should write the colour: blue would then be overwritten and not lost.',
  interview: 'Does MongoDB lose confirmed writes?',
  answer:
    'That depends on how many nodes each write waits for. If it is only one, a confirmed write can get lost. If it is a majority, it stays.',
};
