import type { LessonWords } from '../../teaching/lesson.ts';

export const bothSaidYes: LessonWords = {
  title: 'Writing on both sides of a partition',
  question:
    'During a partition, B writes green. Four seconds later, A writes blue. What remains after the heal?',
  choices: ['Green everywhere', 'Red everywhere', 'Blue in A, green in B', 'Blue everywhere'],
  headline: 'Blue wins everywhere: it has the later timestamp.',
  term: {
    name: 'Last write wins',
    definition: 'When copies conflict, keep the value with the latest timestamp and discard the others.',
  },
  labels: { laptop: 'Laptop', server: 'Server', phone: 'Phone' },
  runs: { main: 'Last write wins', majority: 'Leader and majority' },
  decides:
    'The value on every node after the partition healed: blue. Every request during the partition had succeeded.',
  explains:
    'Both sides stayed available, so their copies diverged. When the partition healed, each node kept the later timestamp; the size of a side played no part. Blue overwrote green, although blue’s writer had never seen it, and nobody was told.',
  hint: 'Compare with “Leaders and network partitions”, where the larger side won: this system counts no nodes. Ask the student at n4 how they could have found out that green was overwritten. The judge counts no lost write here, because a later write replaced green; the violation it finds is the stale read at n5.',
  interview: 'A database accepts writes on both sides of a partition. What happens to them afterwards?',
  answer:
    'The conflict has to be resolved. Under last write wins, the value with the latest timestamp overwrites the others, and their writers are not told. The alternatives are to keep all versions or to merge them.',
  slides: {
    lobby: {
      say: 'This database never turns a request away, even when the network breaks. We will find out what that costs.',
    },
    cluster: {
      caption: 'There is no leader. n3 writes red, with a timestamp.',
      outcome: 'It says OK before any other node has it.',
      say: 'No node asks for permission or waits for a majority. That makes this database fast and always available.',
      cards: { n3: { button: 'Write red', prompt: 'Store the first value in the cluster.' } },
    },
    red: {
      caption: 'The copies follow. Nodes keep the latest timestamp.',
      outcome: 'Red reaches all five.',
      say: 'Every value carries a timestamp, which says when it was written. All clocks are correct in this lesson.',
    },
    question: {
      given: 'Clocks are right. Nodes resend. Later timestamps win.',
      say: 'B has three nodes and writes first. A has two nodes and writes second. Then the network is repaired, and the nodes exchange what they have.',
    },
    green: {
      caption: 'A network partition separates A from B. n4 writes green.',
      outcome: 'It is confirmed, but reaches only B.',
      say: 'n4 says OK straight away. It keeps trying to reach A in the background.',
      cards: { n4: { button: 'Write green', prompt: 'Change the colour on side B.' } },
    },
    blue: {
      caption: 'Four seconds later, n1 writes blue, knowing nothing of green.',
      outcome: 'Blue is confirmed too.',
      say: 'In a majority system, two nodes out of five could not do this. Now two people have been told that their value is saved.',
      cards: { n1: { button: 'Write blue', prompt: 'Change the colour on side A.' } },
    },
    reads: {
      caption: 'Both sides read.',
      outcome: 'A says blue. B still says green: a stale read.',
      say: 'Ask n2 and n5 to call out their answers. A stale read returns a value that a completed write has already replaced.',
      cards: {
        n2: { button: 'Read', prompt: 'What does side A say?' },
        n5: { button: 'Read', prompt: 'What does side B say?' },
      },
      faq: [
        {
          question: 'Does n5 know that its answer is stale?',
          answer: 'No. It answers from its own copy, and a stale answer looks exactly like a current one.',
        },
      ],
    },
    heal: {
      caption: 'The partition heals, and the nodes compare timestamps.',
      outcome: 'Blue is later, so it overwrites green on every node.',
      say: 'Every node applies the same rule, so they all end up with the same value. That is called eventual consistency.',
    },
    check: {
      caption: 'n4, which wrote green, reads the colour.',
      outcome: 'It gets blue. Green’s writer got no warning.',
      say: 'Ask the student at n4 whether they saw any error or warning.',
      cards: { n4: { button: 'Check my write', prompt: 'Your green was confirmed. Is it still there?' } },
    },
    result: {
      say: 'Three nodes had green and only two had blue, but this system counts no nodes. The later timestamp wins, and the other value is discarded silently.',
      faq: [
        {
          question: 'Wouldn’t blue have replaced green without a partition too?',
          answer:
            'Yes, but A could have read green first, and B would not have gone on reading green afterwards. Here each side acted without seeing the other’s write.',
        },
        {
          question: 'What if a clock is wrong?',
          answer: 'Then an older write can beat a newer one. “Quorums and clocks” shows that.',
        },
      ],
    },
    order: {
      caption: 'Both writes were confirmed, four seconds apart.',
      outcome: 'The later timestamp wins, so green’s writer reads blue.',
      say: 'Both writes fall inside the partition, so neither writer knew of the other.',
    },
    rule: {
      caption:
        'The copies agree in the end, which is called eventual consistency. Until then, reads can be stale.',
      say: 'Eventual consistency promises that the copies will agree once they can talk. It does not promise to keep every write.',
    },
    majority: {
      caption: 'The same requests, but now each needs a leader’s majority.',
      outcome: 'Green reaches three of five, and succeeds.',
      say: 'This is etcd from “Leaders and network partitions”.',
    },
    minority: {
      caption: 'n1 writes blue, and both sides read.',
      outcome: 'A times out, so no conflict arises.',
      say: 'A majority system prevents the conflict by not serving the smaller side. In B, the leader checks with a majority before it answers the read; that round is not drawn.',
    },
    'trade-off': {
      caption: 'The CAP theorem: one partition, two designs.',
      outcome: 'One stays available, and the other consistent.',
      say: 'Neither design is better in general. Ask which one the class would choose for a profile picture, and which for a bank balance.',
      checks: {
        available: { label: 'Available', yes: 'Both sides were served', no: 'Side A timed out' },
        consistent: { label: 'Consistent', yes: 'Every answer was current', no: 'Side B read a stale value' },
      },
    },
    apply: {
      say: 'Both devices are offline when they rename the file. The laptop then reaches the server first.',
      cards: { n1: { button: 'Rename' }, n3: { button: 'Rename' } },
    },
    sync: {
      caption: 'The phone’s name, “notes”, arrives last.',
      outcome: 'Its timestamp is older, so “report” stays.',
      say: 'The timestamp decides, not the time of arrival.',
    },
    summary: { takeaway: 'Both sides can write, but only the later timestamp survives.' },
  },
  apply: {
    question:
      'Last write wins. Offline, your laptop renames a file at 9:05; your phone renamed it at 9:00. The phone syncs last. Which name stays?',
    choices: ['The laptop’s name', 'The phone’s name', 'Both, as two files'],
    explains:
      'The timestamp of the write decides, not the order of arrival. 9:05 is later than 9:00, so the phone’s name is discarded.',
  },
};
