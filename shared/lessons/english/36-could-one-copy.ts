import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';
import { CITING_NOTES } from './citing-notes.ts';

const given = 'Each request takes effect within its bar.';

export const couldOneCopy: LessonWords = {
  title: 'Could one copy have done this?',
  question:
    'Ben has read blue, but Ada’s write is still unconfirmed. What could a single copy now tell Cleo?',
  choices: ['Either colour', 'Only blue', 'Only orange'],
  headline: 'Only blue: one copy cannot go back to orange.',
  term: {
    name: 'Linearizability',
    definition:
      'Every request seems to act on a single copy, at one moment between being sent and being answered.',
  },
  labels: { n1: 'Ada', n2: 'Ben', n3: 'Cleo' },
  runs: {
    main: 'Our database',
    example: 'One request at a time',
    overlap: 'Reads during a write',
    stale: 'A read after a write',
    careful: 'Cleo asks every copy',
  },
  decides:
    'The checker’s verdict on two histories: one in which Cleo reads orange, and one in which she reads blue.',
  explains:
    'Ben read blue, so Ada’s write had already taken effect, confirmed or not. Our database then told Cleo orange, which is impossible for a single copy. So this history is not linearizable.',
  hint: 'Ask where the dot of Ada’s write must be, given what Ben read.',
  interview: 'How does linearizability differ from read-your-writes and monotonic reads?',
  answer:
    'Those two are about what one client sees: its own writes, and nothing older than it has already read. Linearizability covers all clients together: once a write or read of a value has ended, no read that starts later returns an older one. It implies both, but they do not add up to it.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'A change takes time to reach all the nodes of a database, so their copies can differ for a while. We would like users never to notice: the database should behave as if it had a single copy.',
        'That is what consistency, the C in the CAP theorem, means. You will learn to test it, using only the requests that people sent and the answers that they got.',
      ),
      say: paragraphs(
        'If the class has played the auction, remind it that a read of its own copy was fast and sometimes stale, while etcd’s majority read was never stale. Ask what exactly makes an answer wrong.',
        'An answer is wrong if a single copy could not have given it.',
      ),
    },
    orange: {
      caption: 'Ada, Ben and Cleo each use a node with its own copy. Cleo writes orange.',
      outcome: 'A write waits for all three copies. A read uses only the reader’s own copy.',
      explanation: paragraphs(
        'The database stores one value, a colour. The three dots count the copies that had orange when Cleo’s write was confirmed.',
        'That sounds safe. We will come back to this database after some practice with the test.',
      ),
      say: 'This is Cassandra, writing at level ALL and reading at level ONE.',
      cards: { n3: { button: 'Write orange', prompt: 'Store the first value.' } },
    },
    rule: {
      caption:
        'Each bar is a request, from asking to being answered. It takes effect at one moment in between: its dot.',
      outcome: 'With these dots, every read returns what a single copy would hold.',
      explanation: paragraphs(
        'Such a record of requests and answers is called a history. Users cannot see when the database acted, so each dot is our guess.',
        'The coloured strip is an imagined single copy, which changes at the dot of each write. If you can place the dots so that every read matches the strip, one copy could have done it.',
      ),
      say: 'The lengths are not to scale. Only order and overlap matter.',
    },
    overlap: {
      caption: 'Two reads arrive during a slow write. Could one copy have done this?',
      given,
      explanation:
        'Move the dots, and watch the strip change. Look for places where both reads return the colour that the strip has at their dots. If there are none, say that it is impossible.',
      say: 'Allow about a minute.',
    },
    'overlap-answer': {
      caption: 'Yes, one copy could have done it. Blue takes effect between the two reads.',
      explanation:
        'Cleo read before Ada’s dot, so she got orange. Ben read after it, so he got blue. A write may take effect at any moment between being sent and being confirmed.',
      say: 'The wall shows one solution, and the checker accepts every other one too.',
    },
    stale: {
      caption: 'Here a read begins after a write has ended. Could one copy have done this?',
      given,
      explanation:
        'This history comes from a faster database, in which a write waits for only one copy. That is why Ada’s write ends so soon.',
    },
    'stale-answer': {
      caption:
        'No, one copy could not have done it. Ada’s write had ended before Cleo asked, so this is a stale read.',
      explanation:
        'Ada’s whole bar lies before Cleo’s read, so the single copy is blue wherever the dots go. People do notice a stale read: Ada could have phoned Cleo to say that the colour is now blue.',
    },
    blue: {
      caption: 'Back in our database, Ada writes blue. Her link to Cleo is slow.',
      outcome: 'Ben already reads blue, while Ada is still waiting for Cleo’s copy.',
      explanation:
        'The hourglass shows that the message to Cleo’s node is not lost, but still on its way. Until it arrives, Ada’s write is not confirmed.',
      say: 'Now the students make a history of their own.',
      cards: {
        n1: { button: 'Write blue', prompt: 'Change the colour.' },
        n2: { button: 'Read', prompt: 'Has the colour changed?' },
      },
    },
    question: {
      explanation:
        'Do not ask what our database will tell Cleo. Ask which answers would pass the test, with every dot inside its bar.',
      say: 'In the first puzzle, Cleo read orange during Ada’s write, and that was fine. Expect students to repeat that answer.',
    },
    'second-read': {
      caption: 'Cleo reads her own copy.',
      outcome: 'She gets orange, because blue arrives only after her read.',
      explanation:
        'The arrows are the two messages that carry blue. One reached Ben after 10 milliseconds, and the other reached Cleo only after 900. Every request was served, and the copies now agree. But Ben saw blue, and afterwards Cleo saw orange.',
      say: paragraphs(
        'Ask whether anybody can place the dots.',
        'Nobody can, because one of the two reads is always wrong.',
      ),
      cards: { n3: { button: 'Read', prompt: 'What does your copy hold?' } },
    },
    result: {
      reason: 'Ben had already read blue when Cleo asked. No place for Ada’s dot makes both reads right.',
      say: 'A system is linearizable if all its histories are. One bad history refutes that, and good ones do not prove it.',
      faq: [
        {
          question: 'Why not just put Cleo’s read before Ada’s write?',
          answer:
            'Some dot would have to leave its bar. A weaker guarantee, called sequential consistency, allows that: it only keeps each person’s own requests in order. Our run does keep that one.',
          forStudents: true,
        },
        {
          question: 'Ada’s write was not confirmed yet. Why is orange wrong?',
          answer:
            'Returning the latest confirmed write is not enough. Once any read has returned blue, the one copy holds blue, and it cannot go back.',
          forStudents: true,
        },
      ],
    },
    careful: {
      caption: 'Now Cleo asks all three copies. Everything else is the same.',
      outcome: 'She gets blue, but has to wait for the slow link.',
      explanation:
        'Cleo’s read returns the newest value among the three copies. Both reads now get blue, which a single copy could do. But consistency has cost her almost two seconds. If the link were cut instead of slow, she would get no answer at all. And Ben still reads only his own copy, which could lag next time.',
      say: CITING_NOTES.choiceOfTheorem.text,
      cards: {
        n1: { button: 'Write blue' },
        n2: { button: 'Read own copy' },
        n3: { button: 'Read all copies' },
      },
      faq: [
        {
          question: 'Why does Cleo wait twice as long as the slow link takes?',
          answer:
            'To save traffic, her node first asks the other copies only for a checksum of their value. The checksums differ, so it asks again for the values themselves. Both of Ada’s replies cross the slow link.',
          forStudents: true,
        },
      ],
    },
    summary: {
      takeaway:
        'CAP’s consistency is linearizability: a single copy could have given the same answers. Its price is waiting for other nodes.',
      explanation:
        'A database is linearizable if all its histories pass the test with the dots. Once anybody has seen a new value, nobody who asks later may get the old one.',
      say: CITING_NOTES.availableSystems.text,
      faq: [
        {
          question: 'Must all copies be equal at all times?',
          answer:
            'No. They may differ as long as no client can tell. During a partition, etcd’s copies can differ for many seconds, and its history is still linearizable.',
          forStudents: true,
        },
        {
          question: 'Is this the C in ACID, or serializability?',
          answer:
            'Neither. ACID’s consistency is about an application’s own rules. Serializability orders whole transactions, and need not respect real time.',
        },
      ],
    },
  },
};
