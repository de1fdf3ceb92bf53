import type { LessonWords } from '../../teaching/lesson.ts';

export const allThree: LessonWords = {
  title: 'Is there a system that always answers and is never wrong?',
  question:
    'We cut five nodes into two and three. On each side somebody writes a new value, and then somebody reads. We try this with nineteen systems. In which of them do all four requests succeed, and does each read find the value that was written last?',
  choices: [
    'In strict ones such as etcd, ZooKeeper and MongoDB',
    'In the one that has only a single copy',
    'In none of the nineteen systems',
  ],
  decides:
    'Two facts about each system: whether all four requests ended ok, and whether the answers were those of a single, up-to-date copy. No system had both. The class plays etcd, and bots play the others.',
  explains:
    'During a cut, neither side can know what the other one has just written. A node can answer without knowing, and then it may be wrong. Or it can refuse, and then it is not available. Whatever you buy or set, one of the two remains. This is the CAP theorem: during a partition, a system cannot be both consistent and available.',
  hint: 'Before the vote, let each team name the system that it trusts most. Afterwards open the replay, press “Compare systems”, and let each team say what its system did wrong: did it refuse, did it not answer, or did it answer with an old value?',
  interview: 'What does the CAP theorem say?',
  answer:
    'During a partition, a node that cannot reach the others has to refuse a request or risk a wrong answer. It does not say that you can choose any two of three.',
};
