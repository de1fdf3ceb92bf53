import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const twoQuorums: LessonWords = {
  title: 'Quorums with stand-ins',
  question:
    'During a partition, Home 1 writes blue, then Home 2 writes orange, and then n1 reads. What does n1 get?',
  choices: ['Orange', 'Blue', 'Grey', 'Nothing: not served'],
  headline: 'n1 reads blue, although orange is newer.',
  term: {
    name: 'Sloppy quorum',
    definition:
      'A quorum that counts stand-ins for unreachable nodes. Two such quorums need not share a node.',
  },
  labels: { n2: 'Home 1', n4: 'Home 2', n6: 'Home 3' },
  runs: { main: 'With stand-ins', outage: 'One home node is down', strict: 'Home nodes only' },
  decides: 'n1’s read during the partition. It returned blue, after both writes had been confirmed.',
  explains:
    'A stand-in’s copy is marked with the home that it is for. Each side found two nodes to confirm its write: group B had two home nodes, and group A had one home node and a stand-in. So the database kept working on both sides. But it promises only that two nodes have your write. It does not promise that the next reader will ask one of them.',
  hint: 'Have the class name the nodes that confirmed blue and those that confirmed orange, and look for one in both lists. Then ask which kind of quorum a shop would want for its carts.',
  interview: 'Why would a database let other nodes confirm a write in place of its usual replicas?',
  answer:
    'To stay writable during failures and partitions. The cost is that read and write quorums may no longer overlap, so reads can be stale and versions can conflict.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'A large database runs on many nodes, and stores each value on three of them. A write waits for a quorum of two, and a read asks two, so every read should meet the latest write.',
        'Amazon’s database Dynamo lets other nodes stand in for missing ones. You will see what that does to the quorum.',
      ),
    },
    grey: {
      caption: 'The colour is stored on three of the six nodes, called its home nodes.',
      outcome: 'A write is confirmed once two nodes have stored it.',
      explanation:
        'The database has N = 3 copies, or replicas, of this value. The other three nodes are homes for other data, and the groups A and B will matter later. Home 3 sends grey to the other two homes, and answers OK once W = 2 nodes have it, counting itself. The dots on the request count them.',
      cards: { n6: { button: 'Write grey', prompt: 'Store a value, and watch which nodes keep it.' } },
    },
    read: {
      caption: 'n3 has no copy, so it asks the home nodes.',
      outcome: 'A read succeeds once two nodes have answered.',
      explanation:
        'A read waits for R = 2 answers, and returns the newest. A confirmed write is on at least two of the three homes, and a read hears from two of the same three. So they must share a node, and the read finds the write. As a formula: W + R > N.',
      cards: { n3: { button: 'Read', prompt: 'Two nodes must answer. What do they say?' } },
    },
    'stand-in': {
      caption: 'What if a home node has crashed when a write arrives?',
      outcome: 'Another node stands in. It keeps the copy, with a hint that says whom it is for.',
      explanation:
        'We start again with an empty database. Home 3 is down, so its copy goes to n1 instead. This is like a neighbour taking in your parcel. Any node that the writer can reach may stand in, and its answer counts towards the quorum like a home’s.',
      cards: { n4: { button: 'Write grey' } },
    },
    handoff: {
      caption: 'Home 3 returns, and the stand-in hands the copy over. This is called hinted handoff.',
      explanation:
        'The picture shows the messages in order of time, without those of Home 1. n1 tries every few seconds to deliver the copy. Once Home 3 has it, n1 deletes its own.',
      say: 'The next slide returns to the students’ cluster, where nothing has failed yet.',
      faq: [
        {
          question: 'Is this the same as Cassandra’s hinted handoff?',
          answer:
            'The delivery is, but the counting is not. In Dynamo, a stand-in’s copy counts towards the quorum. In Cassandra, a hint counts only at the weakest consistency level, ANY. So Cassandra’s quorums are strict.',
          forStudents: true,
        },
      ],
    },
    question: {
      given: 'A request needs two nodes. Stand-ins count for homes that are out of reach.',
      explanation:
        'All six nodes are running again, but the link between group A and group B is about to fail. To a node, one that is out of reach looks just like one that has crashed. Work out who could confirm each write, and who could answer the read.',
    },
    blue: {
      caption: 'During the partition, Home 1 writes blue. It cannot reach another home.',
      outcome: 'Stand-ins make up the quorum, so the write is confirmed.',
      explanation:
        'The zigzag is the partition. n1 and n3 held nothing a moment ago. Now they keep blue for Home 2 and Home 3, and the first of their answers completes the quorum.',
      cards: {
        n2: { button: 'Write blue', prompt: 'The other two home nodes are out of reach. Try anyway.' },
      },
      faq: [
        {
          question: 'What happens to a stand-in’s copy?',
          answer:
            'When the partition ends, the stand-in delivers it to the home node, and deletes its own. If the other side has also written, Dynamo keeps both values, and a reader must merge them, as in “Merging by hand”.',
        },
      ],
    },
    orange: {
      caption: 'Home 2 writes orange.',
      outcome: 'This write is confirmed too, while group A still holds blue.',
      explanation:
        'Group B has two home nodes, which is a quorum, and n5 stands in for the third. The two writes were confirmed by completely different nodes, so neither side knows about the other’s write.',
      cards: { n4: { button: 'Write orange', prompt: 'Change the colour in group B.' } },
    },
    stale: {
      caption: 'n1 reads from two nodes, itself and Home 1, which are both in group A.',
      outcome: 'Neither has orange, the latest write, so the read is stale.',
      explanation:
        'A read is stale if it returns a value that a confirmed write has already replaced. The nodes that confirmed orange are its write set, and those that answered n1 are the read set. Each set has two nodes, but the two sets share none.',
      cards: {
        n5: { button: 'Read', prompt: 'Two nodes must answer. What do they say?' },
        n1: { button: 'Read', prompt: 'Two nodes must answer. What do they say?' },
      },
    },
    result: {
      reason: 'Group A fills its quorums with stand-ins, and none of its nodes has heard of orange.',
      faq: [
        {
          question: 'Why require two confirmations at all, then?',
          answer: 'So that the write is not lost. It is on two machines, and survives if one of them breaks.',
          forStudents: true,
        },
      ],
    },
    sloppy: {
      caption: 'With stand-ins, a read and a write may have no node in common.',
      explanation:
        'W + R > N guarantees a shared node only if reads and writes choose among the N = 3 home nodes. With stand-ins, they choose among all six, and two plus two is not more than six.',
    },
    strict: {
      caption: 'With a strict quorum, only home nodes count.',
      outcome: 'Group A has just one home node, so blue is not confirmed.',
      explanation:
        'Here is the same partition without stand-ins. Only one side can have two of the three home nodes, so every read meets every confirmed write again. Group A pays for that with errors.',
      cards: { n2: { button: 'Write blue' } },
    },
    quorums: {
      caption: 'Both designs have the same N, W and R.',
      outcome: 'Stand-ins keep both sides working, at the cost of stale reads.',
      explanation:
        'The numbers alone do not tell you what a database guarantees. When one advertises quorums, ask which nodes are allowed to count. Cassandra keeps hints too, but does not count them towards a quorum.',
      checks: {
        available: { label: 'Writes', yes: 'Confirmed on both sides', no: 'Confirmed only in group B' },
        current: { label: 'Stale reads in this run', yes: 'None', no: 'One' },
      },
    },
    'too-early': {
      caption: 'The home nodes answer, but blue is still with the stand-ins.',
      outcome: 'The read succeeds with grey, so it is stale.',
      explanation:
        'Two home nodes answer, which is a quorum, and neither has heard of blue. The network is healthy, and no error appears. Reads stay stale until the stand-ins hand blue over.',
      cards: { n4: { button: 'Read' } },
    },
    apply: {
      given: 'A read uses the home nodes whenever it can reach them.',
      explanation:
        'There is no partition now, and all six nodes are running. Stand-ins are used only for home nodes that are out of reach.',
    },
    summary: {
      takeaway:
        'Stand-ins keep writes going when home nodes are out of reach. The price: reads can miss those writes.',
      explanation:
        'A sloppy quorum suits data such as a shopping cart, where refusing a write is worse than reading an old value. If reads must find the latest confirmed write, only the home nodes may count.',
    },
  },
  apply: {
    question:
      'While all home nodes were down, only stand-ins stored blue. The homes have restarted, and no handoff has happened yet. What does a read return?',
    choices: ['Blue', 'Grey', 'Nothing: not served'],
    explains:
      'Two home nodes answer, so the read succeeds. Neither has blue yet, so the value is stale until the stand-ins hand it over.',
  },
};
