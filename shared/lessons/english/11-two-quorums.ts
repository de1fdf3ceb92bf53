import type { LessonWords } from '../../teaching/lesson.ts';

export const twoQuorums: LessonWords = {
  title: 'Quorums with stand-ins',
  question: 'In a partition, Home 1 writes blue, then Home 2 orange. Which writes are confirmed?',
  choices: ['Both', 'Neither', 'Only orange', 'Only blue'],
  headline: 'Both succeed: A fills its quorum with stand-ins.',
  term: {
    name: 'Sloppy quorum',
    definition: 'A quorum that counts stand-ins for unreachable nodes. Two such quorums need not overlap.',
  },
  labels: { n2: 'Home 1', n4: 'Home 2', n6: 'Home 3' },
  runs: { main: 'Sloppy quorum', outage: 'One home node is down', strict: 'Strict quorum' },
  decides:
    'The two writes during the partition, which both succeeded. With a strict quorum, only orange did.',
  explains:
    'Each side found two nodes to confirm its write, because other nodes stood in for the unreachable home nodes. The two quorums had no node in common, so A’s read missed orange. W + R > N guarantees overlap only among the same N nodes.',
  hint: 'Have the class name the nodes that confirmed blue and those that confirmed orange, and look for one in both lists. Then ask which kind of quorum a shop would want for its carts.',
  interview: 'Why would a database let other nodes confirm a write in place of its usual replicas?',
  answer:
    'To stay writable during failures and partitions. The cost is that read and write quorums may no longer overlap, so reads can be stale and versions can conflict.',
  slides: {
    lobby: {
      say: 'Amazon built Dynamo to keep taking writes whatever fails. It uses quorums too, with one twist.',
    },
    grey: {
      caption: 'The colour lives on three home nodes out of six.',
      outcome: 'A write succeeds once two nodes confirm it.',
      say: 'Large clusters do not store everything everywhere. In the terms of “Quorums by hand”, N is three, and W and R are two.',
      cards: { n6: { button: 'Write grey', prompt: 'Store a value, and watch which nodes keep it.' } },
    },
    read: {
      caption: 'n3 has no copy, so it asks the home nodes.',
      outcome: 'A read succeeds once two nodes answer.',
      say: 'Two plus two is more than three, so this read must meet the write.',
      cards: { n3: { button: 'Read', prompt: 'Two nodes must answer. What do they say?' } },
    },
    'stand-in': {
      caption: 'What if a home node is down during the write?',
      outcome: 'A stand-in keeps its copy, with a hint: who it is for.',
      say: 'It is like a neighbour taking in your parcel. The stand-in’s confirmation counts like any other.',
      cards: { n4: { button: 'Write grey' } },
    },
    handoff: {
      caption: 'Home 3 returns, and the stand-in hands the copy over. This is hinted handoff.',
      say: 'The stand-in then deletes its own copy. Now back to our cluster, where nothing has failed yet.',
    },
    question: {
      given: 'Any two nodes can confirm: homes or stand-ins.',
      say: 'The six nodes are split three and three. Work out who could confirm each write.',
    },
    blue: {
      caption: 'In a partition, Home 1 writes blue. No other home is in reach.',
      outcome: 'Stand-ins make up the quorum, so the write succeeds.',
      say: 'Look at the nodes that held nothing a moment ago.',
      cards: {
        n2: { button: 'Write blue', prompt: 'The other two home nodes are out of reach. Try anyway.' },
      },
      faq: [
        {
          question: 'What happens to a stand-in’s copy?',
          answer:
            'When the partition heals, the stand-in delivers it to the home node and deletes its own. Blue and orange are then kept as siblings, as in “Merging by hand”.',
        },
      ],
    },
    orange: {
      caption: 'Home 2 writes orange.',
      outcome: 'It succeeds too, while A still holds blue.',
      say: 'The two quorums share no node. With strict majorities this could not happen.',
      cards: { n4: { button: 'Write orange', prompt: 'Change the colour on side B.' } },
    },
    stale: {
      caption: 'A read at n1 hears from two nodes, both in A.',
      outcome: 'The read set misses the write set: a stale read.',
      say: 'Two plus two is more than three, but more than three nodes now hold this value.',
      cards: {
        n5: { button: 'Read', prompt: 'Two nodes must answer. What do they say?' },
        n1: { button: 'Read', prompt: 'Two nodes must answer. What do they say?' },
      },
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
    sloppy: {
      caption: 'With stand-ins, a read and a write can share no node.',
      say: 'Each side counted to two, but among different nodes. W + R > N guarantees overlap only among the same N nodes.',
    },
    strict: {
      caption: 'With a strict quorum, only home nodes count.',
      outcome: 'A has just one, so blue is not confirmed.',
      say: 'Only one side can have two of the three home nodes. The overlap is back, and side A pays for it.',
      cards: { n2: { button: 'Write blue' } },
    },
    quorums: {
      caption: 'The same N, W and R.',
      outcome: 'Stand-ins buy availability at the cost of stale reads.',
      say: 'When a database advertises quorums, ask which nodes are allowed to count.',
      checks: {
        available: { label: 'Writes', yes: 'Confirmed on both sides', no: 'Confirmed only in B' },
        current: { label: 'Stale reads in this run', yes: 'None', no: 'One' },
      },
    },
    'too-early': {
      caption: 'The home nodes answer, but blue is still with the stand-ins.',
      outcome: 'The read succeeds with grey: a stale read.',
      say: 'The network is healthy again. The read stays stale until the handoff.',
      cards: { n4: { button: 'Read' } },
    },
    summary: { takeaway: 'Stand-ins keep writes going, but reads can miss them.' },
  },
  apply: {
    question:
      'While the homes were down, only stand-ins confirmed blue. Before any handoff, a read asks the restarted homes. What does it return?',
    choices: ['Blue', 'Grey', 'An error'],
    explains:
      'Two home nodes answer, so the read succeeds. Neither has blue yet, so the value is stale until the stand-ins hand it over.',
  },
};
