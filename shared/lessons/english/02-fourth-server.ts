import type { LessonWords } from '../../teaching/lesson.ts';

export const fourthServer: LessonWords = {
  title: 'Choosing a cluster size',
  question:
    'A partition splits the four nodes two and two. Each side tries to write. Which writes are confirmed?',
  choices: ['Both writes', 'Only the leader’s', 'Neither write'],
  headline: 'Neither is confirmed: a majority of four is three.',
  term: {
    name: 'Fault tolerance',
    definition: 'How many nodes a cluster can lose and keep a majority.',
  },
  runs: { main: 'Four nodes', three: 'Three nodes', five: 'Five nodes', healed: 'After the heal' },
  decides:
    'The two writes during the partition, which both timed out. With three or five nodes, the write on the larger side succeeded.',
  explains:
    'A majority is more than half, so four nodes need three, and neither side had three. The fourth node raised the quorum along with the size: three nodes and four nodes both survive the loss of just one. That is why clusters usually have an odd size.',
  hint: 'If students count a majority of the nodes that a side can still reach, ask what would happen if both sides counted that way. “Writing on both sides of a partition” shows the result.',
  interview:
    'A colleague wants to add a fourth node to a three-node etcd cluster to make it safer. What do you say?',
  answer:
    'It does not improve fault tolerance. The quorum grows from two to three, so four nodes survive one failure, just as three do. Go to five to survive two.',
  slides: {
    lobby: { say: 'More servers ought to mean more safety. We will add one to a cluster and test that.' },
    three: {
      caption: 'Three nodes are partitioned. The leader writes blue.',
      outcome: 'Two of three are a majority, so it succeeds.',
      say: 'Start with the smallest useful cluster. Two nodes out of three are a majority, so it survives the loss of one.',
    },
    four: {
      caption: 'To be safer, we add a fourth node. n2 writes grey.',
      outcome: 'The leader copies it, and a majority confirms it.',
      say: 'This is your cluster. It runs the same software with the same rule, and has one more server.',
      cards: { n2: { button: 'Write grey', prompt: 'Check that the larger cluster works.' } },
    },
    question: {
      given: 'Writes need a majority.',
      say: 'Picture two server rooms with two nodes each, and a broken link between them. All four nodes keep running.',
    },
    blue: {
      caption: 'The cluster splits evenly. The leader writes blue.',
      outcome: 'Two of four is only half, so it waits.',
      say: 'A moment ago, the same two nodes could write. Ask the class what has changed.',
      cards: { n1: { button: 'Write blue', prompt: 'Try to write on side A.' } },
      faq: [
        {
          question: 'Why not let exactly half be enough?',
          answer:
            'Both halves would qualify. Each would elect a leader and accept different writes, which is called split brain.',
        },
      ],
    },
    election: {
      caption: 'A leader needs three nodes, and neither side has them.',
      outcome: 'Nobody leads, and blue times out.',
      say: 'n1 steps down because it no longer hears from a majority. Each node asks who would vote for it, and none finds three.',
    },
    read: {
      caption: 'n3 writes orange, and n4 reads.',
      outcome: 'Four healthy nodes, and no service.',
      say: 'n4 has a copy, but cannot rule out that the others have changed the value. So it does not answer.',
      cards: {
        n3: { button: 'Write orange', prompt: 'Try to write on side B.' },
        n4: { button: 'Read', prompt: 'Does reading still work?' },
      },
    },
    result: {
      say: 'Three nodes need two, and four nodes need three. Either way there is just one to spare.',
      faq: [
        {
          question: 'So is the fourth node useless?',
          answer:
            'It holds one more copy of the data, but the cluster cannot survive any more failures, and there is one more machine that can fail.',
        },
      ],
    },
    unknown: {
      caption: 'A timeout means unknown, not failed.',
      outcome: 'After the heal, blue takes effect after all.',
      say: 'Blue stayed in two logs. The next leader came from side A, and committed it.',
    },
    sizes: {
      caption: 'Three cluster sizes, each split in two.',
      outcome: 'An odd size always leaves one side with a majority.',
      say: 'An odd number cannot be split into two equal sides. A split into three or more groups can still stop any cluster.',
      checks: {
        writes: { label: 'Writes during the partition', yes: 'One side carries on', no: 'Both sides stop' },
      },
    },
    tolerance: {
      caption: 'Five nodes also need three, so they can lose two.',
      say: 'The fifth node adds a spare without raising the quorum. In practice it often sits at a third site, as a tie-breaker. Subtract the majority from the size. What is left is the number of nodes that you can lose.',
    },
    'two-crashes': {
      caption: 'Two nodes crash, and the leader writes blue.',
      outcome: 'Four of six are a majority, with none to spare.',
      say: 'A third crash would leave exactly half. Five nodes survive two crashes as well.',
    },
    summary: {
      takeaway: 'Four nodes tolerate no more failures than three.',
      faq: [
        {
          question: 'What if only one link fails?',
          answer:
            'That is a partial partition. If the leader still reaches a majority, writes go on, and only a node that cannot reach the leader is left out. So the damage depends on where the leader is.',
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
