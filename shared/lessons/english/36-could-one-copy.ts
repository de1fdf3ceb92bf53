import type { LessonWords } from '../../teaching/lesson.ts';

const given = 'Each request takes effect within its bar.';

export const couldOneCopy: LessonWords = {
  title: 'Could one copy have done this?',
  question: 'Ben has read green. Now Cleo reads. What does she get?',
  choices: ['Green', 'Red', 'An error'],
  headline: 'Cleo gets red, after Ben has read green.',
  term: {
    name: 'Linearizability',
    definition:
      'Every request appears to take effect on a single copy, at one moment between its start and its end.',
  },
  labels: { n1: 'Ada', n2: 'Ben', n3: 'Cleo' },
  runs: {
    main: 'Our cluster',
    example: 'One request at a time',
    overlap: 'Reads during a write',
    nested: 'A slow read',
    forgotten: 'Database 2: write unseen',
    backwards: 'Database 2: going back',
  },
  decides: 'Cleo’s read, which began after Ben’s had returned green.',
  explains:
    'Green reached Ben’s copy quickly and Cleo’s slowly, and each of them read only their own copy. Ada was still waiting for her confirmation.',
  hint: 'Ask which copies green has reached. Keep the question of whether red is allowed for the timeline that follows.',
  interview: 'How does linearizability differ from read-your-writes and monotonic reads?',
  answer:
    'Those two are about what one client sees: its own writes, and nothing older than it has already read. Linearizability covers all clients together: once a write or read of a value has ended, no read that starts later returns an older one. It implies both, but they do not add up to it.',
  slides: {
    lobby: {
      say: 'A database keeps several copies, but we would like it to behave as if it had one. Today you check whether it does, using only what its clients saw.',
    },
    red: {
      caption: 'Three people each have a copy. Cleo writes, and Ben reads.',
      outcome: 'Writes wait for all three copies. This read asks only one.',
      say: 'Each person is a client with a node of their own. This is Cassandra, writing at level ALL and reading at level ONE. We will come back to this cluster after two puzzles.',
      cards: {
        n3: { button: 'Write red', prompt: 'Store the first value.' },
        n2: { button: 'Read', prompt: 'What does your copy hold?' },
      },
    },
    rule: {
      caption: 'Each request is a bar, and takes effect at its dot.',
      outcome: 'Imagine a single copy: each read returns the last write.',
      say: 'This record of requests and answers is called a history. A bar runs from a request to its answer. A client knows when it asked and when it was answered, but not when the database acted in between. If we can choose those moments so that every read is right, one copy could have done it. The lengths are not to scale; only order and overlap matter.',
    },
    overlap: {
      caption: 'Could one copy have done this?',
      given,
      say: 'Drag the dots on your phone, and watch what the one copy holds. Send your moments when each read lands on the value that it returned, or say that it is impossible. Allow about a minute.',
    },
    'overlap-answer': {
      caption: 'Yes: green takes effect between the two reads.',
      say: 'A write need not take effect when it is sent, or when it is confirmed. Any moment in between will do. The wall shows one solution, and the checker accepts every other one too.',
    },
    nested: {
      caption: 'Ben asks first and gets green. Could one copy have done this?',
      given,
      say: 'In this run Ben’s read asks all the copies, so it is slow too. Cleo asks after him and gets the older value. If students are stuck, remind them that reads have dots to move as well.',
    },
    'nested-answer': {
      caption: 'Yes: requests that overlap can take effect in either order.',
      say: 'Cleo’s read comes first, then Ada’s write, then Ben’s read. Asking first does not mean being served first. Timing forces an order only when one request ends before the other starts.',
    },
    green: {
      caption: 'Back in our cluster, Ada writes green. Her link to Cleo is slow.',
      outcome: 'Ben already reads green, while Ada is still waiting.',
      say: 'Now you make a history of your own. No message is lost here: one is merely slow.',
      cards: {
        n1: { button: 'Write green', prompt: 'Change the colour.' },
        n2: { button: 'Read', prompt: 'Has the colour changed?' },
      },
    },
    question: {
      given: 'She asks only her own copy, before Ada’s message arrives.',
      say: 'This is a quick vote. Ask what will happen, not what should.',
    },
    'second-read': {
      caption: 'Cleo reads her own copy.',
      outcome: 'She gets red: green is still on its way.',
      say: 'Ben had his answer before Cleo asked. Ada is still waiting.',
      cards: { n3: { button: 'Read', prompt: 'What does your copy hold?' } },
    },
    confirmed: {
      caption: 'Green reaches Cleo at last.',
      outcome: 'All copies have it, so Ada’s write is confirmed.',
      say: 'Every request succeeded, and the copies agree again. Did anything go wrong?',
    },
    result: {
      say: 'Cleo read red during a write in both puzzles too, and that was fine. Is it fine this time?',
    },
    ours: {
      caption: 'This is our own run. Could one copy have done this?',
      given,
      say: 'This is the history of the cards that the class has just played, without any extra requests. Let students try for a minute, then convince a neighbour.',
    },
    'ours-answer': {
      caption: 'No. Ben had already seen green before Cleo asked, so one copy could not have told her red.',
      say: 'Green must take effect before Ben’s second read and after Cleo’s. But his ended before hers began. Either read alone would be fine: the cross only marks the point at which no explanation is left.',
      faq: [
        {
          question: 'Why not just put Cleo’s read before Ada’s write?',
          answer:
            'Some dot would have to leave its bar. If only each client’s own order counts, that is allowed. This weaker guarantee is called sequential consistency, and our run does keep it.',
        },
        {
          question: 'Ada’s write was not confirmed yet. Why is red wrong?',
          answer:
            'Returning the latest confirmed write is not enough. Once any read has returned green, the one copy holds green, and it cannot go back.',
        },
      ],
    },
    linearizability: {
      caption: 'This is what “consistency” means in the CAP theorem.',
      say: 'A history is linearizable if the dots can be placed. A system is linearizable if all its histories are. One bad history refutes that, and good ones do not prove it: the two puzzles came from this same database.',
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
    'own-writes': {
      caption: 'A weaker promise, read-your-writes: you see your own changes.',
      outcome: 'Broken: Cleo writes to Ada’s copy, then reads her own outdated one.',
      say: 'This is another database. All writes go to Ada’s copy, the primary, which confirms them at once. Cleo can reach it, but her own copy gets no updates. Her reads are stale: they miss a write that had already ended. It is like posting a comment, reloading, and finding it gone. The promise is that you see your own write or a newer one.',
    },
    monotonic: {
      caption: 'Another, monotonic reads: your reads never go back in time.',
      outcome: 'Broken: Cleo reads green from Ada’s copy, then red from hers.',
      say: 'One of Cleo’s reads goes to the primary, and the next to the outdated replica. Always reading the same replica would prevent this, although its value might be old.',
    },
    guarantees: {
      caption: 'The weaker promises are about one client at a time.',
      outcome: 'Our cluster’s run kept both, and still was not linearizable.',
      say: 'In our run Ben read red and then green, and Cleo read the red that she had written. Neither saw anything odd until they compared notes. Linearizability implies both weaker promises, which are called session guarantees. The table judges these runs, not the databases.',
      checks: {
        'own-writes': { label: 'Read-your-writes', yes: 'Kept', no: 'Broken' },
        monotonic: { label: 'Monotonic reads', yes: 'Kept', no: 'Broken' },
        linearizable: { label: 'Linearizability', yes: 'Kept', no: 'Broken' },
      },
    },
    'phone-call': {
      caption: 'Cleo neither wrote green nor read it, but Ada’s write had ended.',
      outcome: 'Of the three, only linearizability forbids this stale read.',
      say: 'The phone call is why real time matters: people can compare answers outside the database. Could Cleo’s node have done better without hearing from the others? That is the subject of “Why nobody can have both”.',
    },
    summary: { takeaway: 'Linearizable: one copy could give the same answers at the same times.' },
  },
  apply: {
    question: 'Ada saves green and phones Cleo, who still reads red. Which promise is broken?',
    choices: ['Read-your-writes', 'Monotonic reads', 'Linearizability'],
    explains:
      'Green was not Cleo’s own write, and she had never read it. But its write ended before her read began, so one copy would have returned green.',
  },
};
