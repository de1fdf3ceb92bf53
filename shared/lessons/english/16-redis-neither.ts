import type { LessonWords } from '../../teaching/lesson.ts';

export const redisNeither: LessonWords = {
  title: 'Some databases refuse writes during a cut, others accept all of them. What does Redis do?',
  question:
    'In Redis Cluster each value has one node that takes its writes, the master. We cut the master and one other node off from the other four. On this smaller side somebody writes five seconds after the cut, and again half a minute later. What happens?',
  choices: [
    'Not all is accepted, but nothing accepted gets lost',
    'Both writes are accepted, as if nothing had happened',
    'The first is accepted and gets lost, the second is refused',
  ],
  decides:
    'The two writes on the smaller side. The first one ended ok, and at the end no node had it. The second one did not end ok.',
  explains:
    'The master says ok before any other node has the value. The larger side later chose another master, which had never heard of it. By the time of the second write, the old master had noticed that it was alone with one node, and refused. Databases that refuse writes rather than lose them are called CP, and those that accept writes on both sides AP. Redis Cluster is neither.',
  hint: 'Ask the student at n2 to read the first answer aloud, and the class to vote once more whether that value is safe. Then ask whether Redis is a bad product. It is fast, and for a cache a lost value costs only another look at the database.',
  interview: 'Is Redis Cluster CP or AP?',
  answer: 'Neither. It can lose writes that it has confirmed, and it also refuses some.',
};
