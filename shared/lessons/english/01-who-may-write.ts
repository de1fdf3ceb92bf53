import type { LessonWords } from '../../teaching/lesson.ts';

export const whoMayWrite: LessonWords = {
  title: 'Leaders and network partitions',
  question: 'In a partition, n1 writes blue and n4 writes orange. What does n2 then read?',
  choices: ['Grey', 'An error', 'Blue', 'Orange'],
  headline: 'An error: even a read needs a majority.',
  term: {
    name: 'Quorum',
    definition: 'Enough nodes to approve a request.',
  },
  decides: 'The read at n2 during the partition, which failed although n2 has a copy.',
  explains:
    'B had three of the five nodes, so it elected a leader and wrote orange. n2 cannot know that. Grey may be outdated, and blue was never confirmed, so without a majority it gives no answer at all.',
  hint: 'A class that has painted knows that the smaller side cannot write, and often expects it to keep reading. Ask how n2 could know that grey is still the latest value.',
  interview: 'What stops working in a majority-based cluster such as etcd during a network partition?',
  answer:
    'The minority side serves no writes or linearizable reads until the partition heals. The majority side carries on, after a short election if it lost the leader. If no side has a majority, all of them stop.',
  slides: {
    lobby: {
      say: 'This is the database from the live class’s first round, “Losing the quorum”, with only five nodes and in slow motion. Each of you runs one server, called a node. We will break the network between you and see who can still work.',
    },
    cluster: {
      caption:
        'Five nodes keep copies, and one leads. This is etcd, from the live class’s first round. The crowned leader sends heartbeats.',
      say: 'Kubernetes keeps its data in etcd. Right now n1 is the leader. Nodes that stop hearing from their leader call an election, and a majority can elect another.',
    },
    grey: {
      caption: 'n3 writes grey through the leader.',
      outcome: 'It needs a majority: three nodes, the dots before the bar. It reaches all five.',
      say: 'The leader sends the write to everyone and counts the acknowledgements. It does not wait for all five: three are enough.',
      cards: { n3: { button: 'Write grey', prompt: 'Store the first value in the cluster.' } },
    },
    question: {
      given: 'Every read and write needs a majority.',
      say: 'A network partition means that all nodes keep running, but some cannot reach the others. Orange comes twelve seconds into it. Vote on your own first, then compare with a neighbour.',
    },
    blue: {
      caption: 'A partition begins. Leader n1 writes blue.',
      outcome: 'It reaches only n2. Two of five is no majority, so it waits.',
      say: 'Think of a failed switch between two server rooms. Nobody tells the nodes: all they notice is silence. n1 still believes it is the leader. Count the nodes that it can reach.',
      faq: [
        {
          question: 'Can a node tell a partition from a crash?',
          answer:
            'No. In both cases its messages go unanswered, so it must act in a way that is safe either way.',
        },
      ],
      cards: { n1: { button: 'Write blue', prompt: 'You are the leader. Try to change the colour.' } },
    },
    election: {
      caption: 'Hearing no heartbeats, B holds an election.',
      outcome: 'Three of five votes elect a leader. A has none.',
      say: 'An election needs a majority too, and each one begins a new, numbered term. Meanwhile n1 notices that too few nodes answer, and steps down. Its write of blue times out, as strokes on the smaller side did in the live class.',
      faq: [
        {
          question: 'Why doesn’t A elect a leader as well?',
          answer:
            'A candidate needs three votes, a majority of all five nodes. Nodes that cannot be reached still count towards the five.',
        },
      ],
    },
    orange: {
      caption: 'n4 writes orange in B.',
      outcome: 'Three of five nodes store it, so the write succeeds.',
      say: 'Count again. The rule is the same as it was for grey.',
      cards: { n4: { button: 'Write orange', prompt: 'Try to change the colour from side B.' } },
    },
    reads: {
      caption: 'Both sides read.',
      outcome: 'Without a majority, A fails rather than return an old value.',
      say: 'n5 asks its leader whether its copy is the latest. Before it answers, the leader checks that a majority still follows it. n2 still holds grey, but has no leader and cannot check whether that is current. This is the choice in the CAP theorem: etcd gives up availability in A to stay consistent.',
      cards: {
        n2: { button: 'Read', prompt: 'Does side A still answer?' },
        n5: { button: 'Read', prompt: 'Does side B still answer?' },
      },
    },
    heal: {
      caption: 'The partition heals, and n2 reads again.',
      outcome: 'A catches up with orange. It replaces the unconfirmed blue.',
      say: 'n1 and n2 follow the new leader and copy what they missed. Nobody was ever told that blue was saved, so no promise is broken. Had the partition healed before the election, blue would have been saved.',
      cards: { n2: { button: 'Read again', prompt: 'The network is back. What does your node say now?' } },
    },
    result: {
      say: 'n2 has a copy, but cannot vouch for it. Having the leader did not help side A; having a majority helped B. Any two majorities share a node, so two sides can never both have one.',
      faq: [
        {
          question: 'Was the cluster available?',
          answer:
            'For clients in B, yes, after a short election. In the sense of the CAP theorem, no: the running nodes in A could not serve requests.',
        },
      ],
    },
    'no-majority': {
      caption: 'The leader reaches three nodes.',
      outcome: 'It needs four: nobody can write.',
      say: 'Being the largest group is not enough, and neither is having the leader.',
      cards: { n1: { button: 'Write blue' } },
    },
    apply: { given: 'Writes need a majority.' },
    summary: {
      takeaway:
        'Majority quorums serve at most one side. In a partition, a side without a majority can neither read nor write.',
    },
  },
  apply: {
    question: 'A partition splits seven nodes into three, two and two. Which can write?',
    choices: ['The largest group', 'Every group', 'No group'],
    explains:
      'A majority of seven is four. Being the largest group is not enough, and neither is having the leader.',
  },
};
