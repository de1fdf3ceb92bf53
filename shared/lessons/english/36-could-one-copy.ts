import type { LessonWords } from '../../teaching/lesson.ts';

const given = 'Each request takes effect within its bar.';

export const couldOneCopy: LessonWords = {
  title: 'Could one copy have done this?',
  question:
    'Ben has read blue, but Ada’s write is still unconfirmed. What could a single copy now tell Cleo?',
  choices: ['Either colour', 'Only blue', 'Only orange'],
  headline: 'One copy cannot go back to orange.',
  term: {
    name: 'Linearizability',
    definition: 'Each request seems to act on one copy, at one moment while it runs.',
  },
  labels: { n1: 'Ada', n2: 'Ben', n3: 'Cleo' },
  runs: {
    main: 'Our cluster',
    example: 'One request at a time',
    overlap: 'Reads during a write',
    stale: 'A read after a write',
    careful: 'Cleo asks every copy',
  },
  decides:
    'The checker’s verdict on two histories: one in which Cleo reads orange, and one in which she reads blue.',
  explains:
    'Ben read blue, so the write had already taken effect, confirmed or not. Cleo asked later, so one copy would have told her blue. Our cluster told her orange: it is not linearizable.',
  hint: 'Ask where the dot of Ada’s write must be, given what Ben read.',
  interview: 'How does linearizability differ from read-your-writes and monotonic reads?',
  answer:
    'Those two are about what one client sees: its own writes, and nothing older than it has already read. Linearizability covers all clients together: once a write or read of a value has ended, no read that starts later returns an older one. It implies both, but they do not add up to it.',
  slides: {
    lobby: {
      say: 'In the round, a read of your own copy was fast and sometimes stale, and a read of a majority was never stale. But what exactly makes an answer wrong? We would like the database to behave as if it had one copy. That is the C in CAP, and you can check it using only what its clients saw.',
    },
    orange: {
      caption: 'Cleo writes orange. Three people each have a copy.',
      outcome: 'Writes wait for all three. Each person reads their own copy.',
      say: 'Each person is a client with a node of their own. This is Cassandra, writing at level ALL and reading at level ONE. We will come back to this cluster after some practice.',
      cards: { n3: { button: 'Write orange', prompt: 'Store the first value.' } },
    },
    rule: {
      caption: 'Each request takes effect at its dot. Its bar is its duration.',
      outcome: 'Imagine a single copy: each read returns the last write.',
      say: 'This record of requests and answers is called a history. A bar runs from a request to its answer. A client knows when it asked and when it was answered, but not when the database acted in between. If we can choose those moments so that every read is right, one copy could have done it. The lengths are not to scale; only order and overlap matter.',
    },
    overlap: {
      caption: 'Could one copy have done this?',
      given,
      say: 'Drag the dots on your phone, and watch what the one copy holds. Send your moments when each read lands on the value that it returned, or say that it is impossible. Allow about a minute.',
    },
    'overlap-answer': {
      caption: 'Yes, one copy could have done it. Blue takes effect between the two reads.',
      say: 'A write need not take effect when it is sent, or when it is confirmed. Any moment in between will do. The wall shows one solution, and the checker accepts every other one too.',
    },
    stale: {
      caption: 'Another history. Could one copy have done this?',
      given,
      say: 'In this run a write waits for only one copy, so Ada has her answer quickly.',
    },
    'stale-answer': {
      caption: 'No: this is a stale read. Ada’s write had ended before Cleo asked.',
      say: 'Ada could have phoned Cleo in between. That is why real time matters: people compare answers outside the database.',
    },
    blue: {
      caption: 'Back in our cluster, Ada writes blue. Her link to Cleo is slow.',
      outcome: 'Ben already reads blue, while Ada is still waiting.',
      say: 'Now you make a history of your own. No message is lost here: one is merely slow.',
      cards: {
        n1: { button: 'Write blue', prompt: 'Change the colour.' },
        n2: { button: 'Read', prompt: 'Has the colour changed?' },
      },
    },
    question: {
      say: 'Ask what a single copy would be allowed to answer, not what our cluster will. In the puzzle with overlapping requests, Cleo read orange during Ada’s write, and that was fine.',
    },
    'second-read': {
      caption: 'Cleo reads her own copy.',
      outcome: 'She gets orange: blue arrives only after her read.',
      say: 'Ben had his answer before Cleo asked. Every request succeeded, and the copies agree in the end. Can anybody place the dots?',
      cards: { n3: { button: 'Read', prompt: 'What does your copy hold?' } },
    },
    result: {
      say: 'Blue must take effect before Ben’s read and after Cleo’s, but his ended before hers began. A history is linearizable if the dots can be placed, and a system is if all its histories are. One bad history refutes that, and good ones do not prove it.',
      faq: [
        {
          question: 'Why not just put Cleo’s read before Ada’s write?',
          answer:
            'Some dot would have to leave its bar. If only each client’s own order counts, that is allowed. This weaker guarantee is called sequential consistency, and our run does keep it.',
        },
        {
          question: 'Ada’s write was not confirmed yet. Why is orange wrong?',
          answer:
            'Returning the latest confirmed write is not enough. Once any read has returned blue, the one copy holds blue, and it cannot go back.',
        },
      ],
    },
    careful: {
      caption: 'Now Cleo asks all three copies. The run is otherwise the same.',
      outcome: 'She waits for the slow link, and gets blue.',
      say: 'Consistency has cost her time. In a partition she would wait for ever, which is the choice in “Why nobody can have both”.',
      cards: {
        n1: { button: 'Write blue' },
        n2: { button: 'Read own copy' },
        n3: { button: 'Read all copies' },
      },
    },
    summary: {
      takeaway:
        'CAP’s consistency is linearizability. One copy could give the same answers at the same times.',
      say: 'This is the test that the live class’s two available systems failed: no single copy tells two painters that the same cell is theirs.',
      faq: [
        {
          question: 'Must all copies be equal at all times?',
          answer:
            'No. They may differ as long as no client can tell. In “Leaders and network partitions” they differed for many seconds, and the history was linearizable.',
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
