import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const fourthServer: LessonWords = {
  title: 'Choosing a cluster size',
  question:
    'A partition splits the four nodes into two and two. Each side tries to write. Which writes are confirmed?',
  choices: ['Both writes', 'Only the leader’s', 'Neither write'],
  headline: 'Neither write is confirmed.',
  term: {
    name: 'Fault tolerance',
    definition: 'The number of nodes that a cluster can lose while it still has a majority.',
  },
  runs: { main: 'Four nodes', three: 'Three nodes', five: 'Five nodes', healed: 'After the heal' },
  decides:
    'The two writes during the partition, which both timed out. With three or five nodes, the write on the larger side succeeded.',
  explains:
    'A majority is more than half, so four nodes need three, and neither side had three. The fourth node made the cluster larger, but it also raised the majority from two to three. So three nodes and four nodes both survive the loss of just one. That is why clusters usually have an odd size.',
  hint: 'If students count a majority of the nodes that a side can still reach, ask what would happen if both sides counted that way. “Writing on both sides of a partition” shows the result.',
  interview:
    'A colleague wants to add a fourth node to a three-node etcd cluster to make it safer. What do you say?',
  answer:
    'It does not improve fault tolerance. The quorum grows from two to three, so four nodes survive one failure, just as three do. Go to five to survive two.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'A database runs on a cluster of nodes, so that it keeps working when some of them fail.',
        'More nodes ought to mean more safety. You will add a fourth node to a cluster of three, and test whether that is true.',
      ),
    },
    three: {
      caption: 'A cluster of three nodes is split by a network partition. The leader writes blue.',
      outcome: 'Two of three nodes are a majority, so the write is confirmed.',
      explanation:
        'The zigzag is the partition: all nodes keep running, but no message crosses between the two server rooms, group A and group B. The leader, with the crown, sends every write to the other nodes. It confirms the write with an OK once a majority has stored it. A majority is more than half of all nodes, including those that are out of reach. The dots count the nodes that the request waited for, and the upright line marks how many it needs. So this cluster can do without n3.',
      say: 'The database is etcd.',
    },
    four: {
      caption: 'To be safer, we start again with four nodes. n2 writes grey.',
      outcome: 'The leader copies grey to the others, and a majority confirms it.',
      explanation:
        'This is a new cluster with the same rule, and one more node. The network works. n2 passes its write to the leader. Once a majority has stored grey, the leader tells everybody that it is final, or committed.',
      say: 'This is the students’ own cluster.',
      cards: { n2: { button: 'Write grey', prompt: 'Check that the larger cluster works.' } },
    },
    question: {
      given: 'A write needs a majority of all nodes.',
      explanation:
        'Groups A and B are two server rooms, and the link between them is about to fail. A side without the leader may elect a new one, but an election needs the votes of a majority too.',
    },
    blue: {
      caption: 'The cluster splits evenly, and the leader writes blue.',
      outcome: 'Two of four is only half, so the write waits.',
      explanation:
        'In the smaller cluster, these same two nodes were enough. Now a majority is three. n1’s crown is pale, because it has lost its majority. n1 and n2 have stored blue, but it is not committed, which is why it is drawn dashed.',
      say: 'Ask the class what has changed since the cluster of three.',
      cards: { n1: { button: 'Write blue', prompt: 'Try to write in group A.' } },
      faq: [
        {
          question: 'Why not let exactly half be enough?',
          answer:
            'Both halves would qualify. Each would elect a leader and accept different writes, which is called split brain.',
          forStudents: true,
        },
      ],
    },
    election: {
      caption: 'A leader needs three nodes behind it, and neither side has three.',
      outcome: 'Nobody leads, and the write of blue times out.',
      explanation:
        'n1 steps down, because it no longer hears from a majority. No other node can collect three votes. After a few seconds, the write stops waiting, which is called a timeout. It is shown as unanswered, and a later step shows why that is not a refusal.',
    },
    read: {
      caption: 'n3 writes orange, and n4 reads.',
      outcome: 'All four nodes are running, but none of them serves a request.',
      explanation:
        'Group B has no leader either, so orange times out. By default, even a read needs a majority in this database: n4 has a copy, but cannot rule out that the others have changed the value. So it gives no answer rather than an old one.',
      cards: {
        n3: { button: 'Write orange', prompt: 'Try to write in group B.' },
        n4: { button: 'Read', prompt: 'Does reading still work?' },
      },
    },
    result: {
      reason: 'A majority of four nodes is three, and each side has only two.',
      say: 'Three nodes need two, and four nodes need three. Either way there is just one to spare.',
      faq: [
        {
          question: 'So is the fourth node useless?',
          answer:
            'It holds one more copy of the data, but the cluster cannot survive any more failures, and there is one more machine that can fail.',
          forStudents: true,
        },
      ],
    },
    unknown: {
      caption: 'A write that times out is unanswered, not refused.',
      outcome: 'Once the network works again, blue takes effect after all.',
      explanation:
        'Each bar is a request. n1’s write timed out, but blue stayed stored on n1 and n2. When the partition ended, one of those two was elected leader, and committed blue. A refused write has no effect. An unanswered write may have one, so engineers say that its outcome is unknown, and a program must allow for both possibilities.',
    },
    sizes: {
      caption: 'Here are three cluster sizes, each split in two.',
      outcome: 'With an odd size, one of the two sides always has a majority.',
      explanation:
        'An odd number cannot be split into two equal sides, so one side carries on. A split into three or more groups can still stop a cluster of any size.',
      checks: {
        writes: { label: 'Writes during the partition', yes: 'One side carries on', no: 'Both sides stop' },
      },
    },
    tolerance: {
      caption: 'Five nodes also need three for a majority, so they can lose two.',
      explanation:
        'Here is the same partition with a fifth node, in group B. That side now has a majority, elects a leader, and confirms orange. To find a cluster’s fault tolerance, subtract its majority from its size. Three nodes can lose one, four nodes can also lose one, and five can lose two.',
      say: 'In practice, the fifth node often sits at a third site, as a tie-breaker.',
    },
    'two-crashes': {
      caption: 'Two nodes crash, and the leader writes blue.',
      outcome: 'Four of six are a majority, with none to spare.',
      explanation:
        'A majority of six is four, and 6 − 4 = 2. A third crash would leave exactly half, and stop the cluster. Five nodes survive two crashes as well, so the sixth node adds no fault tolerance.',
    },
    apply: {
      explanation:
        'A node that has crashed does nothing, but it still counts as a member of the cluster. First work out how many nodes are a majority of six.',
    },
    summary: {
      takeaway:
        'Four nodes tolerate no more failures than three, so clusters usually have an odd size. To survive one more failure, add two nodes.',
      explanation:
        'Going from an odd size to an even one raises the majority along with the size, so no further node may fail. Three nodes survive one failure, five survive two, and seven survive three.',
      faq: [
        {
          question: 'What if only one link fails?',
          answer:
            'That is a partial partition. If the leader still reaches a majority, writes go on, and only a node that cannot reach the leader is left out. So the damage depends on where the leader is.',
          forStudents: true,
        },
      ],
    },
  },
  apply: {
    question:
      'A six-node cluster needs a majority for every write. How many nodes can crash without stopping it?',
    choices: ['One node', 'Two nodes', 'Three nodes', 'Four nodes'],
    explains: 'A majority of six is four, which leaves two to spare: no more than with five nodes.',
  },
};
