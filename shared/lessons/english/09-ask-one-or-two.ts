import type { LessonWords } from '../../teaching/lesson.ts';

export const askOneOrTwo: LessonWords = {
  title: 'How many copies should a read ask?',
  question:
    'A partition isolates n1, and n3 writes green. Then n1 reads twice: asking one copy, then asking two. What does it get?',
  choices: ['Green, then green', 'Red, then green', 'An error, then an error', 'Red, then an error'],
  headline: 'Asking one copy gives a stale red; asking two gives an error.',
  term: {
    name: 'Quorum overlap: W + R > N',
    definition:
      'If the W copies that confirm a write and the R that a read asks add up to more than N, they share a copy.',
  },
  runs: { main: 'n1 is isolated', overlap: 'n1 is back, but outdated' },
  decides: 'The two reads at n1 during the partition. The first returned red, and the second failed.',
  explains:
    'Green is on two of the three copies, so any two copies include one that has it. A read of one copy has no such guarantee: n1 answered alone, with a stale value. A read of two cannot miss green, but fails when it cannot reach a second copy.',
  hint: 'Draw three circles. One student marks two that were written, and another tries to pick two to read without hitting a mark. Repeat with a read of one.',
  interview: 'What do you gain from W + R > N, and what does it cost?',
  answer:
    'Every read reaches at least one replica that has the latest confirmed write. In exchange, requests wait for more replicas, and fail when too few are reachable.',
  slides: {
    lobby: {
      say: 'In Cassandra, every request says how many copies must answer. We will see what that number buys.',
    },
    red: {
      caption: 'Three nodes keep a copy each (N = 3). A write succeeds once two confirm it (W = 2).',
      say: 'The write is sent to all three, but the writer waits for only two. So one copy may lag behind.',
      cards: { n2: { button: 'Write red', prompt: 'Store the first value. Two copies must confirm it.' } },
    },
    reads: {
      caption:
        'Each read chooses how many copies must answer (R), counting its own. It returns the newest value among them.',
      say: 'Cassandra calls this the consistency level. ONE waits for a single copy, and QUORUM waits for two of the three.',
    },
    question: { say: 'All three copies hold red at the start. The partition lasts through both reads.' },
    green: {
      caption: 'A network partition isolates n1. n3 writes green.',
      outcome: 'Two copies confirm it, while n1 still holds red.',
      say: 'The write has succeeded. From now on, red is out of date.',
      cards: { n3: { button: 'Write green', prompt: 'Change the colour without n1.' } },
    },
    one: {
      caption: 'n1 reads with R = 1.',
      outcome: 'Its own copy answers red: a stale read.',
      say: 'Two written plus one read is three, which is not more than three. The read can land on the one copy that the write missed.',
      cards: { n1: { button: 'Read 1 copy', prompt: 'Take the first answer you can get.' } },
    },
    two: {
      caption: 'n1 reads with R = 2.',
      outcome: 'No second copy answers: a timeout error, but no stale data.',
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
    majority: {
      caption: 'n2 also reads with R = 2.',
      outcome: 'It reaches two copies and gets green.',
      say: 'A quorum read works wherever two copies can talk to each other.',
      cards: { n2: { button: 'Read 2 copies', prompt: 'Try the same read on the larger side.' } },
    },
    result: {
      say: 'Two written plus two read is more than three, so at least one copy is in both sets. That overlap is what a quorum read pays for.',
      faq: [
        {
          question: 'Does W + R > N make every read correct?',
          answer:
            'It guarantees the overlap and no more. Lessons 10, 11 and 12 show what can still go wrong.',
        },
      ],
    },
    overlap: {
      caption: 'n1 is reachable again but still holds red. It reads two copies.',
      outcome: 'Any two include green, so it gets green.',
      say: 'Whichever second copy n1 asks, that copy has green, and the newer value wins. Repair is switched off here, so that you can still see n1’s old copy.',
      cards: { n1: { button: 'Read 2 copies' } },
    },
  },
  apply: {
    question:
      'There are five copies, and four confirm each write. What is the fewest a read can ask and still be sure to see that write?',
    choices: ['One copy', 'Two copies', 'Three copies', 'Four copies'],
    explains: 'At most one copy misses the write, so any two include one that has it: 4 + 2 > 5.',
  },
};
