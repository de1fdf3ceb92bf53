import type { LessonWords } from '../../teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

const read = { button: 'Read', prompt: 'Your driver asks the new primary.' };

export const mongoSaidOk: LessonWords = {
  title: 'Write concern in MongoDB',
  question: 'Just after a partition, n1 writes blue, asking for one copy (w: 1). What happens to blue?',
  choices: ['Confirmed, kept', 'Refused at once', 'Kept beside grey', 'Confirmed, undone'],
  headline: 'Blue was confirmed, and then rolled back.',
  term: {
    name: 'Rollback',
    definition: 'A former primary undoes the writes that the new primary never received.',
  },
  runs: {
    main: 'Write concern w: 1',
    two: 'Write concern w: 2',
    majority: 'Write concern w: majority',
    all: 'Write concern w: 5',
  },
  decides:
    'The write of blue, which succeeded, and the read after the partition healed, which returned grey.',
  explains:
    'With w: 1 the primary confirms a write by itself. The majority never saw blue and elected a new primary, so the old one had to roll blue back when it rejoined. With w: majority, the default since MongoDB 5.0, a write is confirmed only when it can survive a failover.',
  hint: 'Ask which write concern the class would choose for an order, and which for a page view. MongoDB saves rolled-back documents to a file on the former primary, where an administrator can find them, but the application is not told.',
  interview: 'Can MongoDB lose acknowledged writes?',
  answer:
    'It depends on the write concern. With w: 1, a failover can roll back an acknowledged write. With w: majority, an acknowledged write survives.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'The database MongoDB keeps copies of its data on several servers, called nodes. Each write chooses how many nodes must have it before it is confirmed. That choice is called the write concern.',
        'You will find out how much a confirmation is worth when the network between the nodes breaks.',
      ),
    },
    write: {
      caption: 'Clients write directly to the leader, which MongoDB calls the primary.',
      outcome: 'It logs grey, and the others copy its log.',
      say: 'A client’s driver finds the primary, for reads too: a secondary never forwards a request. After ten seconds of silence, a cut-off primary steps down and a majority elects a new one, whose log everyone adopts.',
      cards: { n1: { button: 'Write grey', prompt: 'You are the primary.' } },
    },
    question: {
      given: 'After 10 seconds, B elects a primary.',
      say: 'With one acknowledgement, the primary’s own is enough. Which nodes will have blue when B holds its election?',
    },
    blue: {
      caption: 'n1 has not noticed the partition, and writes blue with w: 1.',
      outcome: 'Its own copy is enough: confirmed at once.',
      say: 'The application tells its customer that the change is saved.',
      cards: { n1: { button: 'Write blue, w: 1', prompt: 'You are the primary, and one copy is enough.' } },
    },
    election: {
      caption: 'After ten seconds of silence, n1 steps down. B elects a primary whose log has no blue.',
      say: 'Three of five votes are a majority. None of the voters has ever heard of blue.',
    },
    failover: {
      caption: 'Clients on the majority side read.',
      outcome: 'They get grey, although blue was confirmed.',
      say: 'The two logs have gone separate ways.',
      cards: { n3: read, n4: read, n5: read },
    },
    heal: {
      caption: 'The partition heals, and A adopts the new primary’s log.',
      outcome: 'Blue is rolled back.',
      say: 'Ask the student at n1 what their phone said when they wrote blue. Nobody tells them that it is gone.',
      faq: [
        {
          question: 'Why not merge blue into the new log?',
          answer:
            'B has served reads and writes on the assumption that the colour is grey. Inserting blue afterwards could contradict them.',
        },
      ],
      cards: { n2: read },
    },
    result: {
      say: '“Confirmed” meant only what the write had asked for: one node had it. Ask how many nodes would have been enough.',
    },
    concern: {
      caption: 'How many copies should a write wait for?',
      options: { majority: 'Three, a majority', two: 'Two', all: 'All five' },
      say: 'We want no confirmed write to be lost, and we want to keep working when a node fails. Which setting does both?',
    },
    'two-missed': {
      caption: 'With w: 2, both nodes in A confirm blue.',
      outcome: 'After the heal, both copies are rolled back.',
      say: 'Two copies leave three nodes without the write, and three can elect a primary.',
      cards: { n1: { button: 'Write, w: 2' } },
    },
    'all-wait': {
      caption: 'With w: 5, a write needs every node. But n5 has crashed.',
      outcome: 'Four copies are not enough, so the client waits.',
      say: 'No confirmed write is ever rolled back. But it takes no partition: one restart holds up every write. A majority would have confirmed this one.',
      cards: { n1: { button: 'Write, w: 5' } },
    },
    waits: {
      caption: 'The same partition, with today’s default: w: majority.',
      outcome: 'Only two nodes have blue, so the client is not told OK.',
      say: 'The client waits. Here its driver retries after the heal, and only then does it get a confirmation.',
      cards: { n1: { button: 'Write, w: majority' } },
      faq: [
        {
          question: 'Why is a majority enough?',
          answer:
            'A new primary needs the votes of a majority, and any two majorities share a node. That node will not vote for a candidate whose log is behind its own.',
        },
      ],
    },
    compare: {
      caption: 'The same partition, three write concerns.',
      outcome: 'A majority is slower, but what it confirms is kept.',
      say: 'The database is the same in every run. Whether it behaves as a CP system depends on what each request asks for.',
      checks: {
        quick: { label: 'Answer', yes: 'At once', no: 'Only after a retry' },
        durable: { label: 'Confirmed write', yes: 'Kept', no: 'Lost' },
      },
    },
    'three-of-seven': {
      caption: 'With w: 3, three nodes confirm blue.',
      outcome: 'The other four elect a primary without it. You need w: 4.',
      say: 'Four nodes with the write leave only three without it, and three cannot elect anyone.',
      cards: { n1: { button: 'Write, w: 3' } },
    },
    apply: { given: 'w is how many copies confirm a write.' },
    summary: { takeaway: 'A failover can undo any write that a majority does not have.' },
  },
  apply: {
    question: 'With seven nodes, what is the smallest write concern that survives any failover?',
    choices: ['w: 4', 'w: 2', 'w: 3', 'w: 7'],
    explains:
      'Four of seven is a majority, so every election includes a node that has the write. With three, the other four could elect a primary without it.',
  },
};
