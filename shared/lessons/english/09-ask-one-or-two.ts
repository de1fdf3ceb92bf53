import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const askOneOrTwo: LessonWords = {
  title: 'How many copies should a read ask?',
  question: 'n1 is cut off, and misses orange. It reads one copy (R = 1), then two. What does it get?',
  choices: ['Orange, then orange', 'Grey, then orange', 'Neither is served', 'Grey, then not served'],
  headline: 'One copy gives a stale grey; a read of two is not served.',
  term: {
    name: 'Quorum overlap: W + R > N',
    definition:
      'If the W copies that confirm a write and the R that a read asks add up to more than N, they share a copy.',
  },
  runs: { main: 'Three copies', overlap: 'n1 is back, but outdated' },
  decides:
    'The two reads at n1 during the partition. The first returned grey, and the second went unanswered.',
  explains:
    'Orange is on two of the three copies, so any two copies include one that has it. A read of one copy has no such guarantee: n1 answered alone, with a stale value. A read of two cannot miss orange, but fails when it cannot reach a second copy.',
  hint: 'Draw three circles. One student marks two that were written, and another tries to pick two to read without hitting a mark. Repeat with a read of one.',
  interview: 'What do you gain from W + R > N, and what does it cost?',
  answer:
    'Every read reaches at least one replica that has the latest confirmed write. In exchange, requests wait for more replicas, and fail when too few are reachable.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'The database Cassandra keeps copies of its data on several nodes. Every request says how many copies must answer it. Asking fewer is faster, and works when some nodes are out of reach.',
        'You will find out what a read gains by asking more copies, and what that costs.',
      ),
    },
    grey: {
      caption: 'Three nodes keep a copy each (N = 3). A write goes to all three, and waits for two (W = 2).',
      say: 'The write is sent to all three, but the writer waits for only two. So one copy may lag behind.',
      cards: { n2: { button: 'Write grey', prompt: 'Store the first value. Two copies must confirm it.' } },
    },
    question: {
      given: 'W = 2. A read counts its own copy.',
      say: 'All three copies hold grey at the start. The partition lasts through both reads.',
    },
    orange: {
      caption: 'A network partition isolates n1. n3 writes orange.',
      outcome: 'Two copies confirm it: the write set. n1 still holds grey.',
      say: 'The write has succeeded. From now on, grey is out of date.',
      cards: { n3: { button: 'Write orange', prompt: 'Change the colour without n1.' } },
    },
    one: {
      caption: 'n1 reads with R = 1.',
      outcome: 'The read set misses the write set: a stale read.',
      say: 'Two written plus one read is three, which is not more than three. The read can land on the one copy that the write missed.',
      cards: { n1: { button: 'Read 1 copy', prompt: 'Take the first answer you can get.' } },
    },
    two: {
      caption: 'n1 reads with R = 2.',
      outcome: 'No second copy replies: unanswered, but no stale data.',
      say: 'This is the same node during the same partition. One setting turned a wrong answer into no answer.',
      cards: { n1: { button: 'Read 2 copies', prompt: 'This time, insist on a second opinion.' } },
      faq: [
        {
          question: 'Is Cassandra AP or CP, then?',
          answer:
            'The label does not fit a whole product. Each request trades availability against freshness through its consistency level.',
        },
      ],
    },
    result: {
      say: 'Two written plus two read is more than three, so at least one copy is in both sets. That overlap is what a quorum read pays for.',
      faq: [
        {
          question: 'Does W + R > N make every read correct?',
          answer:
            'It guarantees the overlap and no more. The next three lessons show what can still go wrong.',
        },
      ],
    },
    rule: {
      caption: 'Once reconnected, n1 reads two copies and finds orange.',
      say: 'Whichever second copy n1 asks, that copy has orange, and the newer value wins. Repair is switched off here, so that you can still see n1’s old copy. The price is that a request fails when it cannot reach enough copies.',
      cards: { n1: { button: 'Read 2 copies' } },
    },
    'any-two': {
      caption: 'Only n1 missed the write. Its read repairs it.',
      outcome: 'Any two copies include orange: 4 + 2 > 5.',
      say: 'The more copies a write waits for, the fewer a read has to ask.',
      cards: { n1: { button: 'Read 2 copies' } },
    },
    summary: { takeaway: 'W + R > N makes reads overlap confirmed writes. That alone is not consistency.' },
  },
  apply: {
    question: 'Four of five copies confirm each write. How few can a read ask, and be sure to see it?',
    choices: ['One copy', 'Two copies', 'Three copies', 'Four copies'],
    explains: 'At most one copy misses the write, so any two include one that has it: 4 + 2 > 5.',
  },
};
