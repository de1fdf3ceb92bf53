import type { LessonWords } from '../../teaching/lesson.ts';

export const noCableIsCut: LessonWords = {
  title: 'All cables are fine. Can a group be cut off all the same?',
  question:
    'Two of five nodes are in group A. A write needs three. No cable is damaged, but one of four things goes wrong: a firewall blocks messages to A, somebody makes a mistake in the settings of A, the network is overloaded, or names are not found. When can A no longer write?',
  choices: [
    'Never, because all the cables are fine',
    'In each of the four cases',
    'Only with the firewall and the wrong settings',
  ],
  decides:
    'The write in group A in each of the four cases. The class plays the firewall, and bots play the other three. With the firewall and with the wrong settings the write did not end ok.',
  explains:
    'The firewall and the wrong settings kept all messages of group B away from group A. The overloaded network only made them slow. The names did not matter, because the nodes were already connected. For a node it makes no difference why no answer comes. Whatever keeps nodes from hearing each other is called a partition.',
  hint: 'Ask which of the four faults a person has typed in. Then ask whether a very slow link is the same as a cut. With links that take four seconds, the write in group A ends as info, and later it turns out that it has happened.',
  interview: 'Networks are reliable today. Why should we plan for partitions?',
  answer: 'Because a partition needs no damaged cable. A firewall rule or a wrong setting is enough.',
};
