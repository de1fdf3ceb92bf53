import type { LessonWords } from '../../teaching/lesson.ts';

export const mongoSaidOk: LessonWords = {
  title: 'Write concern in MongoDB',
  question:
    'Two seconds into a partition, n1 writes blue, asking for one acknowledgement. B elects a new primary. After the heal, what became of blue?',
  choices: [
    'Confirmed, and kept',
    'Refused at once',
    'Confirmed, and kept beside red',
    'Confirmed, and then undone',
  ],
  headline: 'Blue was confirmed, and then rolled back.',
  term: {
    name: 'Rollback',
    definition: 'A former primary undoes the writes that the new primary never received.',
  },
  runs: { main: 'Write concern w: 1', majority: 'Write concern w: majority' },
  decides: 'The write of blue, which succeeded, and the read after the partition healed, which returned red.',
  explains:
    'With w: 1 the primary confirms a write by itself. The majority never saw blue and elected a new primary, so the old one had to roll blue back when it rejoined. With w: majority, the default since MongoDB 5.0, a write is confirmed only when it can survive a failover.',
  hint: 'Ask which write concern the class would choose for an order, and which for a page view. MongoDB saves rolled-back documents to a file on the former primary, where an administrator can find them, but the application is not told.',
  interview: 'Can MongoDB lose acknowledged writes?',
  answer:
    'It depends on the write concern. With w: 1, a failover can roll back an acknowledged write. With w: majority, an acknowledged write survives.',
  slides: {
    lobby: {
      say: 'MongoDB lets each write choose how many nodes must have it before it is confirmed. That choice is called the write concern.',
    },
    write: {
      caption: 'MongoDB’s primary, n1, logs each write, and the others copy its log.',
      outcome: 'All five have red.',
      say: 'Every write goes to the primary, whichever node the client is next to.',
      cards: { n3: { button: 'Write red', prompt: 'Your write goes to the primary.' } },
    },
    rules: {
      caption:
        'A primary takes 10 seconds to notice a partition. After a failover, everyone adopts the new primary’s log.',
      say: 'Nodes send each other heartbeats. They act only after ten seconds of silence, so that a hiccup does not cause an election.',
    },
    question: {
      say: 'With one acknowledgement, the primary’s own is enough. Which nodes will have blue when B holds its election?',
    },
    partition: {
      caption: 'A network partition leaves the primary on the smaller side. It has not noticed yet.',
      say: 'For the next few seconds, n1 has every reason to believe that it is still in charge.',
    },
    blue: {
      caption: 'n1 writes blue. Its write concern, w: 1, asks for one copy.',
      outcome: 'It is confirmed at once, although no majority has it.',
      say: 'The application tells its customer that the change is saved.',
      cards: {
        n1: { button: 'Write blue', prompt: 'You are the primary, and one acknowledgement is enough.' },
      },
    },
    failover: {
      caption: 'B elects a new primary and carries on.',
      outcome: 'Its log has no blue: B still reads red.',
      say: 'n1 has stepped down by now. The two logs have gone separate ways.',
      cards: {
        n4: { button: 'Read the colour', prompt: 'Your side has a new primary.' },
        n5: { button: 'Write another key', prompt: 'Business continues on your side.' },
      },
    },
    heal: {
      caption: 'The partition heals, and A adopts the new primary’s log.',
      outcome: 'Blue is rolled back.',
      say: 'Ask the student at n1 what their phone said when they wrote blue. Nobody tells them that it is gone.',
      faq: [
        {
          question: 'Why not merge blue into the new log?',
          answer:
            'B has served reads and writes on the assumption that the colour is red. Inserting blue afterwards could contradict them.',
        },
      ],
    },
    read: {
      caption: 'Later, n1 is elected primary again, and n2 reads.',
      outcome: 'It gets red. Blue is gone for good.',
      say: 'n1 has the highest priority, so it takes over once it has caught up. That does not bring blue back.',
      cards: { n2: { button: 'Read the colour', prompt: 'You had blue a moment ago.' } },
    },
    result: {
      say: '“Confirmed” meant only what the write had asked for: one node had it. Ask how many nodes would have been enough.',
    },
    waits: {
      caption: 'The fix, and the default since MongoDB 5.0: w: majority.',
      outcome: 'Only two nodes have blue, so it is not confirmed.',
      say: 'The client waits. Here its driver retries after the heal, and only then does it get a confirmation.',
      faq: [
        {
          question: 'Why is a majority enough?',
          answer:
            'A new primary needs the votes of a majority, and any two majorities share a node. That node will not vote for a candidate whose log is behind its own.',
        },
      ],
    },
    compare: {
      caption: 'The same partition, two write concerns.',
      outcome: 'With w: majority, nobody is told OK for a write that may be undone.',
      say: 'The database is the same in both runs. Whether it behaves as a CP system depends on what each request asks for.',
      checks: {
        quick: { label: 'Answer', yes: 'At once', no: 'Only after a retry' },
        durable: { label: 'Confirmed write', yes: 'Kept', no: 'Lost' },
      },
    },
  },
  apply: {
    question:
      'In a seven-node replica set, what is the smallest write concern that makes a confirmed write survive any failover?',
    choices: ['w: 4', 'w: 2', 'w: 3', 'w: 7'],
    explains:
      'Four of seven is a majority, so every election includes a node that has the write. With three, the other four could elect a primary without it.',
  },
};
