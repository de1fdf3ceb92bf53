import type { LessonWords } from '../../teaching/lesson.ts';

export const noCableIsCut: LessonWords = {
  title: 'Firewalls and slow links',
  question:
    'n1’s write needs a round trip to the leader within 7 seconds. Delays apply each way. Which faults make it time out?',
  choices: [
    'None: no cable is cut',
    'Only a firewall that blocks B',
    'That firewall, or a 6 s delay',
    'Those, or even a 0.3 s delay',
  ],
  headline: 'The firewall and the long delay both act as partitions.',
  term: {
    name: 'Network partition',
    definition: 'Any period in which messages between nodes are lost, or arrive too late to be of use.',
  },
  runs: { main: 'Firewall', busy: '0.3-second delay', congested: '6-second delay' },
  decides: 'The write at n1 in each of the three runs. It was confirmed only with the short delay.',
  explains:
    'A write at n1 needs a message to the leader and an answer back within 7 seconds. Behind the firewall n1 never hears from the leader, and with 6 seconds each way the answer comes too late. A node cannot tell these cases from a broken cable: all it sees is a timeout.',
  hint: 'Ask which of these faults a person could cause with one typo. Wrong routes, expired certificates, failed DNS lookups and overload can all have the same effect, if they last longer than the timeout.',
  interview: 'Networks are reliable these days. Why plan for partitions?',
  answer:
    'A partition needs no damaged cable. A firewall rule, a misconfiguration or enough congestion has the same effect, and a node cannot tell them apart.',
  slides: {
    lobby: {
      say: 'No cable breaks and no machine crashes in this lesson. We will see whether that is enough to keep a cluster working.',
    },
    cluster: {
      caption:
        'etcd’s leader is in group B. We will try three faults: a firewall, a short delay and a long one.',
      say: 'Group B has three of the five nodes, so it has a majority by itself.',
    },
    write: {
      caption: 'A write from A needs the leader’s answer within 7 seconds.',
      outcome: 'Normally it takes milliseconds.',
      say: 'The write travels to the leader, and the confirmation travels back. That is one round trip between the groups.',
      cards: {
        n2: { button: 'Write red', prompt: 'The network is healthy. See how fast the answer comes.' },
      },
    },
    question: {
      say: 'We will try each fault separately. The delays apply to each direction, so add up the round trip.',
    },
    firewall: {
      caption: 'First fault: a firewall rule drops every message from B to A.',
      say: 'Somebody has deployed a rule with a typo. Every cable is fine, and messages from A still get through.',
    },
    blocked: {
      caption: 'n1 writes blue.',
      outcome: 'It has no leader to send it to, so the write times out.',
      say: 'Ask the student at n1 whether their phone says anything about a firewall.',
      cards: { n1: { button: 'Write blue', prompt: 'Your cable is plugged in, and your node is running.' } },
    },
    majority: {
      caption: 'Group B reads.',
      outcome: 'It has a majority and carries on, just as in any partition.',
      say: 'A health check of the cables and the machines would show everything green.',
      cards: {
        n3: { button: 'Read', prompt: 'Does the cluster still work for you?' },
        n4: { button: 'Read', prompt: 'Does the cluster still work for you?' },
        n5: { button: 'Read', prompt: 'Does the cluster still work for you?' },
      },
    },
    busy: {
      caption: 'Second fault: messages take 0.3 seconds each way.',
      outcome: 'The write is slow, but confirmed in time.',
      say: 'A round trip of 0.6 seconds is well within the timeout. This is bad latency, not a partition.',
    },
    congested: {
      caption: 'Third fault: messages take 6 seconds each way.',
      outcome: 'The write arrives, but its answer is too late: a timeout.',
      say: 'The round trip takes 12 seconds. Look at group B: the write did arrive and took effect, but n1 gave up before it could hear that.',
      faq: [
        {
          question: 'Why not use a longer timeout?',
          answer:
            'Then clients wait that much longer whenever a node really is gone. Every timeout is a guess about when slow means dead.',
        },
      ],
    },
    compare: {
      caption: 'Three faults, and no broken cable.',
      outcome: 'To n1’s client, too slow and disconnected both mean a timeout.',
      say: 'The timeout draws the line between a slow network and a partitioned one.',
      checks: { confirmed: { label: 'n1’s write', yes: 'Confirmed', no: 'Timed out' } },
    },
    result: {
      say: 'A partition is defined by its effect, not by its cause. That is why no choice of hardware can rule one out.',
      faq: [
        {
          question: 'What about DNS failures?',
          answer:
            'They do not affect connections that are already open, but they partition any node that has to reconnect and cannot look up its peers.',
        },
      ],
    },
  },
  apply: {
    question:
      'A node freezes for 30 seconds of garbage collection. Its peers time out after 5 seconds. What can they conclude?',
    choices: ['Only that it is not answering', 'That it has crashed', 'That the network is fine'],
    explains:
      'A pause, a crash, a slow link and a broken cable all look the same from outside: no answer within the timeout.',
  },
};
