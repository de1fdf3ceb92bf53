import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

const read = { button: 'Read', prompt: 'Your read goes to the new primary.' };

export const mongoSaidOk: LessonWords = {
  title: 'Write concern in MongoDB',
  question:
    'Just after a partition begins, n1 writes blue, and waits for only one copy (w: 1). What has happened to blue once the partition has healed?',
  choices: ['Confirmed, kept', 'Refused at once', 'Kept beside grey', 'Confirmed, undone'],
  headline: 'Blue was confirmed, and then rolled back.',
  term: {
    name: 'Rollback',
    definition: 'After a failover, a node undoes the writes that the new primary never received.',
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
    'The write of blue got an OK, and yet the read after the heal returns grey. The OK meant only what the writer had asked for: one node had stored the write.',
  hint: 'Ask which write concern the class would choose for an order, and which for a page view. MongoDB saves rolled-back documents to a file on the former primary, where an administrator can find them, but the application is not told.',
  interview: 'Can MongoDB lose acknowledged writes?',
  answer:
    'It depends on the write concern. With w: 1, a failover can roll back an acknowledged write. With w: majority, the default for most deployments since MongoDB 5.0, an acknowledged write survives a failover.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'The database MongoDB keeps copies of its data on several nodes. Each write chooses how many nodes must have it before it is confirmed. That choice is called the write concern.',
        'You will find out how much a confirmation is worth when the network between the nodes breaks.',
      ),
    },
    write: {
      caption: 'Every write goes to one node, the primary. A client writes grey.',
      outcome: 'The primary adds grey to its log, and the other nodes copy that log.',
      explanation: paragraphs(
        'Five nodes, in two server rooms, store one value: a colour. The primary, n1, wears the crown. The log is its numbered list of changes. Grey is #3, because two entries from starting the database are not drawn.',
        'A primary needs a majority behind it: three of the five nodes. If it is cut off from them, it steps down after ten to twenty seconds, and a majority can elect a new primary. That is called a failover. All nodes then follow the new primary’s log.',
      ),
      say: 'The other nodes are called secondaries, and the log is the oplog. A client’s driver finds the primary by itself: a secondary never forwards a request.',
      cards: { n1: { button: 'Write grey', prompt: 'You are the primary.' } },
    },
    question: {
      given: 'After about 10 seconds, group B elects a new primary.',
      explanation:
        'The partition will last for half a minute. The write concern w counts the primary’s own copy too. Ask yourself which nodes will have blue at the election.',
      say: 'Have the class name the nodes that blue can reach, and the nodes that will vote.',
    },
    blue: {
      caption: 'n1 has not noticed the partition, and writes blue with w: 1.',
      outcome: 'Its own copy is enough, so blue is confirmed at once.',
      explanation:
        'The zigzag is the partition. Blue reaches n2, but not group B. It is drawn dashed, with a question mark, because no majority has it yet. The client does not see that: it sees only an OK.',
      say: 'The application tells its customer that the change is saved.',
      cards: { n1: { button: 'Write blue, w: 1', prompt: 'You are the primary, and one copy is enough.' } },
    },
    election: {
      caption: 'n1 hears from no majority, and steps down. Group B elects a primary whose log has no blue.',
      explanation:
        'n4 gets all three votes in group B, which are a majority. A node refuses to vote for a candidate whose log is behind its own, but none of these three has heard of blue. Each election begins a new numbered period, called a term, so that nodes can tell the new primary from the old one.',
      say: 'Ask whether anybody in group B could know that a write is missing.',
    },
    failover: {
      caption: 'Three clients in group B read.',
      outcome: 'They get grey, although blue was confirmed.',
      explanation:
        'Each bar is a request. All three clients ask the new primary, n4. Their reads are stale, because n4 has never heard of blue.',
      say: 'The two logs have gone separate ways.',
      cards: { n3: read, n4: read, n5: read },
    },
    heal: {
      caption: 'The partition heals, and group A adopts the new primary’s log.',
      outcome: 'Blue is not in that log, so it is undone, or rolled back.',
      explanation:
        'n1 and n2 ask n4 for its log, and the arrows are its replies. Each finds that its own log differs, and goes back to the last entry that it shares with n4, which is grey. They save blue in a file, where an administrator could find it. But it is gone from the database, and the client that wrote it is not told.',
      say: 'Ask the student at n1 what their phone said when they wrote blue. Nobody tells them that it is gone.',
      faq: [
        {
          question: 'Why not merge blue into the new log?',
          answer:
            'Group B has told its clients that the colour is grey, and could have accepted writes that rely on that. Inserting blue afterwards could contradict them.',
          forStudents: true,
        },
      ],
      cards: { n2: read },
    },
    result: {
      reason: 'Only n1 and n2 had blue, and the other three elected a primary without it.',
      say: 'Ask how many nodes would have been enough.',
    },
    concern: {
      given: 'No failover may undo a confirmed write, and writes should go on when one node crashes.',
      caption: 'How many copies should a write wait for?',
      options: { majority: 'Three, a majority', two: 'Two', all: 'All five' },
      explanation:
        'We start again with grey, and you choose the write concern for blue. This choice is not graded.',
      say: 'Ask for a setting that loses nothing, and still works while one node is down.',
    },
    'two-missed': {
      caption: 'With w: 2, both nodes in A confirm blue.',
      outcome: 'After the heal, both copies are rolled back.',
      explanation:
        'This picture is from after the heal. n1 confirmed blue once n2 had it too. But that left three nodes without blue, and three were enough to elect a primary. A second copy does not help if it is on the same side of the partition.',
      say: 'Ask how many nodes may lack a write, if they must be too few to win an election.',
      cards: { n1: { button: 'Write, w: 2' } },
    },
    'all-wait': {
      caption: 'With w: 5, a write needs every node. But n5 has crashed.',
      outcome: 'Four copies are not enough, so the client waits.',
      explanation:
        'The dots count the nodes that have blue, and the upright line marks how many it needs. No failover can undo a write that all five have. But there is not even a partition here: one crashed node is enough to hold up every confirmation. A majority would have confirmed this write.',
      say: 'Even a planned restart would do this.',
      cards: { n1: { button: 'Write, w: 5' } },
    },
    waits: {
      caption: 'Here is the same partition with w: majority, the usual default.',
      outcome: 'Only two nodes have blue, so the client is not told OK.',
      explanation:
        'The dots count the nodes that have blue, and the upright line marks how many it needs. n1 cannot reach a third node, so the client waits. We know that this blue will be rolled back too, but nobody has been promised anything. The client cannot know that: had the link come back sooner, blue would have been kept. So a client that stops waiting must assume that its unanswered write may still take effect.',
      say: 'The client waits. When n1 steps down, the driver may retry once, and looks for a new primary for up to 30 seconds. Here the heal comes in time.',
      cards: { n1: { button: 'Write, w: majority' } },
    },
    compare: {
      caption: 'Compare w: 2 with a majority.',
      outcome: 'With a majority, n1 never confirms. The client retries at n4, and the write is kept.',
      explanation: paragraphs(
        'With a majority, the long bar is the client’s whole wait, and the two shorter bars are its attempts. n1 cannot reach a third node, so the first attempt waits, and is still not confirmed when n1 steps down, 16 seconds into the partition. The client then looks for a new primary for up to 30 seconds, and retries once. Here the heal comes in time, so the new primary, n4, confirms blue, and blue is kept. After a longer partition, the client would get an error.',
        'A majority is enough because a new primary needs the votes of a majority too, and any two majorities share a node. That node has the write, and will not vote for a candidate whose log is behind its own.',
      ),
      say: 'The database is the same in every run. What it guarantees depends on what each request asks for.',
      faq: [
        {
          question: 'Could the retry write blue twice?',
          answer:
            'No. The retry carries the same ID as the first attempt, so a primary that already has the write does not apply it again.',
          forStudents: true,
        },
        {
          question: 'Does w: majority make MongoDB a CP database?',
          answer:
            'Not by itself. It protects writes, but by default a read returns whatever the primary holds, and a cut-off primary can be out of date. For consistency in the sense of the CAP theorem, each read must also ask the primary to check with a majority. That setting is the read concern “linearizable”.',
          forStudents: true,
        },
      ],
      checks: { durable: { label: 'Confirmed write', yes: 'Kept', no: 'Lost' } },
    },
    'three-of-seven': {
      caption: 'With w: 3, three nodes confirm blue.',
      outcome: 'The other four elect a primary without it. You need w: 4.',
      explanation:
        'Three copies were a majority of five nodes, but not of seven. If four nodes have a write, only three lack it, and three cannot elect a primary. In practice, ask for “majority” instead of a number. It stays right when the cluster grows, and by default it also waits until the write is on disk.',
      say: 'Ask what happens to a fixed w: 3 when somebody adds two nodes to a cluster of five.',
      cards: { n1: { button: 'Write, w: 3' } },
    },
    apply: {
      given: 'w nodes must have a write before it is confirmed. An election needs a majority.',
      explanation:
        'Assume that a node never loses a write that it has stored. For each write concern, count the nodes that may lack a confirmed write. Could they elect a primary by themselves?',
    },
    summary: {
      takeaway:
        'A failover can undo any write that a majority does not have. Waiting for a majority prevents that, but the smaller side then confirms nothing.',
      explanation:
        'While nothing fails, every write concern seems equally safe. But a crash of the primary can undo a w: 1 write, and so can a partition. So test a system with crashes and partitions on purpose, and check that every confirmed write is still there afterwards.',
    },
  },
  apply: {
    question: 'With seven nodes, what is the smallest write concern that survives any failover?',
    choices: ['w: 4', 'w: 2', 'w: 3', 'w: 7'],
    explains:
      'Four of seven is a majority, so every election includes a node that has the write. With three, the other four could elect a primary without it.',
  },
};
