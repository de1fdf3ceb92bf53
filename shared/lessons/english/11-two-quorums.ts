import type { LessonWords } from '../../teaching/lesson.ts';

const read = { button: 'Read', prompt: 'Two nodes must answer. What do they say?' };

export const twoQuorums: LessonWords = {
  title: 'Quorums with stand-ins',
  question:
    'A partition leaves one home node in A and two in B. A writes blue, then B writes green. Which writes succeed?',
  choices: ['Both', 'Neither', 'Only green', 'Only blue'],
  headline: 'Both succeed: side A fills its quorum with a stand-in.',
  term: {
    name: 'Sloppy quorum',
    definition: 'A quorum that counts stand-ins for unreachable nodes. Two such quorums need not overlap.',
  },
  labels: { n2: 'Home 1', n4: 'Home 2', n6: 'Home 3' },
  runs: { main: 'Sloppy quorum', strict: 'Strict quorum' },
  decides: 'The two writes during the partition, which both succeeded. With a strict quorum, only green did.',
  explains:
    'Each side found two nodes to confirm its write, because other nodes stood in for the unreachable home nodes. The two quorums had no node in common, so A’s read missed green. W + R > N guarantees overlap only among the same N nodes.',
  hint: 'Have the class name the nodes that confirmed blue and those that confirmed green, and look for one in both lists. Then ask which kind of quorum a shop would want for its carts.',
  interview: 'Why would a database let other nodes confirm a write in place of its usual replicas?',
  answer:
    'To stay writable during failures and partitions. The cost is that read and write quorums may no longer overlap, so reads can be stale and versions can conflict.',
  slides: {
    lobby: {
      say: 'Amazon built Dynamo to keep taking writes whatever fails. It uses quorums too, with one twist.',
    },
    red: {
      caption:
        'This value lives on three home nodes out of six. A write needs two confirmations, and a read two answers.',
      say: 'Large clusters do not store everything everywhere. The numbers are those of lesson 9: N is three, and W and R are two.',
      cards: { n3: { button: 'Write red', prompt: 'Store a value, and watch which nodes keep it.' } },
    },
    'stand-ins': {
      caption: 'If a home node is unreachable, another node stands in for it and hands the data back later.',
      say: 'It is like a neighbour taking in your parcel. Handing it back is called hinted handoff.',
    },
    question: { say: 'The six nodes are split three and three. Work out who could confirm each write.' },
    partition: {
      caption: 'A network partition splits the cluster. B has two of the home nodes; A has only one.',
      say: 'Neither side has a majority of the six nodes, but this database does not ask for one.',
    },
    blue: {
      caption: 'Side A writes blue, with only one home node in reach.',
      outcome: 'Stand-ins make up the quorum, so the write succeeds.',
      say: 'Look at the nodes that held nothing a moment ago.',
      cards: {
        n2: { button: 'Write blue', prompt: 'The other two home nodes are out of reach. Try anyway.' },
      },
      faq: [
        {
          question: 'What happens to a stand-in’s copy?',
          answer:
            'When the partition heals, the stand-in delivers it to the home node and deletes its own. Blue and green are then kept as siblings, as in lesson 8.',
        },
      ],
    },
    green: {
      caption: 'Side B writes green.',
      outcome: 'It succeeds too. The two quorums have no node in common.',
      say: 'With strict majorities this could not happen.',
      cards: { n4: { button: 'Write green', prompt: 'Change the colour on side B.' } },
    },
    reads: {
      caption: 'Both sides read from two nodes.',
      outcome: 'A misses the newer green: a stale read, despite the quorum.',
      say: 'Two plus two is more than three, but more than three nodes now hold this value.',
      cards: { n1: read, n5: read, n6: read },
    },
    result: {
      say: 'A sloppy quorum promises that two nodes have your write. It does not promise that the next reader will ask one of them.',
      faq: [
        {
          question: 'Why require two confirmations at all, then?',
          answer: 'For durability. The write is on two machines, so it survives if one of them is lost.',
        },
      ],
    },
    strict: {
      caption: 'The same writes with a strict quorum: only home nodes count.',
      outcome: 'A has just one, so its write fails.',
      say: 'Only one side can have two of the three home nodes. The overlap is back, and side A pays for it.',
    },
    quorums: {
      caption: 'The same N, W and R.',
      outcome: 'Stand-ins buy availability at the cost of stale reads.',
      say: 'When a database advertises quorums, ask which nodes are allowed to count.',
      checks: {
        available: { label: 'Writes', yes: 'Succeed on both sides', no: 'Succeed only in B' },
        current: { label: 'Successful reads', yes: 'See the latest write', no: 'Can be stale' },
      },
    },
  },
  apply: {
    question:
      'Only two stand-ins hold a confirmed write. The home nodes return, and a read asks two of them before any handoff. What does it get?',
    choices: ['The new value', 'The old value', 'An error'],
    explains:
      'Two home nodes answer, so the read succeeds. Neither has the write yet, so the value is stale until the stand-ins hand it over.',
  },
};
