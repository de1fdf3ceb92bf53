import type { LessonWords } from '../../teaching/lesson.ts';

export const savedByAQuorum: LessonWords = {
  title: 'Quorums and clocks',
  question: 'n1’s clock is 60 s ahead. It writes orange; 7 s later, n2 writes blue. What do n2 and n3 read?',
  choices: ['Both read blue', 'Both read orange', 'One reads blue, one reads orange'],
  headline: 'Both read orange: n1’s fast clock gave it the higher timestamp.',
  term: {
    name: 'Clock skew',
    definition:
      'The difference between two machines’ clocks. It can make an earlier write look like the later one.',
  },
  runs: { main: 'Ordered by timestamps', log: 'Ordered by a leader’s log' },
  decides:
    'The two reads after both writes. Both returned orange, although blue was written later and had been confirmed.',
  explains:
    'n1’s clock is a minute fast, so orange’s timestamp is 53 seconds higher than blue’s. The nodes acknowledged blue, compared the timestamps and kept orange. A quorum makes reads and writes overlap, but the clocks still decide which value counts as newest.',
  hint: 'Have the class work out both timestamps before you show the second write. Then ask how long n2 would have to wait before one of its writes took effect.',
  interview: 'Are reads always up to date if W + R > N?',
  answer:
    'No. If versions are ordered by timestamps, clock skew can let an older write beat a newer one. Sloppy quorums and partly failed writes also break the guarantee.',
  slides: {
    lobby: { say: 'This time the network stays healthy and nothing crashes. Every request uses a quorum.' },
    timestamps: {
      caption: 'Each write gets a timestamp, which travels with its value.',
      outcome: 'Purple’s is higher, so it replaces grey.',
      say: 'That is last write wins. There are three copies, and every request waits for two.',
      cards: {
        n3: { button: 'Write grey', prompt: 'Store the first value.' },
        n2: { button: 'Write purple', prompt: 'Replace grey with a newer value.' },
      },
    },
    skew: {
      caption: 'n1’s clock goes wrong: it is now 60 seconds ahead of the others.',
      say: 'Clocks drift, and the service that corrects them can fail unnoticed.',
    },
    question: {
      given: 'W = R = 2. The highest timestamp wins.',
      say: 'You have all the rules. Follow each write to the three copies.',
    },
    orange: {
      caption: 'n1 writes orange.',
      outcome: 'Its timestamp is a minute in the future.',
      say: 'The other nodes do not compare the timestamp with their own clocks.',
      cards: { n1: { button: 'Write orange', prompt: 'Your clock is fast, but you do not know that.' } },
    },
    blue: {
      caption: 'Seven seconds later, n2 writes blue.',
      outcome: 'It is confirmed, but its timestamp is lower, so orange stays.',
      say: 'Compare the two timestamps. To the nodes, blue looks like an old write that arrived late.',
      cards: { n2: { button: 'Write blue', prompt: 'Replace orange with a newer value.' } },
      faq: [
        {
          question: 'Why confirm a write that has no effect?',
          answer:
            'The acknowledgement means that the write was received, not that it won. Writes often arrive out of order, so this is not treated as an error.',
        },
      ],
    },
    reads: {
      caption: 'n2 and n3 each read from a quorum.',
      outcome: 'Both get orange. The confirmed blue is lost.',
      say: 'Even n2 cannot read its own write. Asking all three copies would not help, because they all agree.',
      cards: {
        n2: { button: 'Read', prompt: 'Your blue was confirmed. Is it there?' },
        n3: { button: 'Read', prompt: 'Which of the two writes do you see?' },
      },
    },
    result: {
      say: 'Last write wins really means highest timestamp wins. No node failed and no error appeared, yet a confirmed write is gone.',
      faq: [
        {
          question: 'Doesn’t clock synchronisation fix this?',
          answer:
            'It usually keeps the skew down to milliseconds, but never to zero. Two writes that are closer together than the skew can still be put in the wrong order.',
        },
      ],
    },
    'clock-skew': {
      caption: 'Every copy acknowledges blue, but keeps the higher timestamp.',
      say: 'Overlap guarantees that a read meets a copy that received blue. It does not guarantee that the copy kept it.',
    },
    log: {
      caption: 'The fix: a leader numbers the writes, ignoring clocks.',
      outcome: 'Blue gets the next number, so blue stays.',
      say: 'This is etcd with the same wrong clock and the same requests. A write’s position in the log decides its order.',
    },
    'catching-up': {
      caption: 'The slow node writes after 5 seconds, and after 31.',
      outcome: 'Only the second timestamp is higher than orange’s.',
      say: 'Both writes are confirmed, so the client cannot tell which one took effect.',
    },
    apply: { given: 'The highest timestamp wins.' },
    summary: { takeaway: 'With a wrong clock, an earlier write can beat a later one.' },
  },
  apply: {
    question:
      'A node’s clock is 30 seconds slow. Another node has just written a value. When can the slow node overwrite it?',
    choices: ['Immediately', 'Never', 'After 30 seconds'],
    explains:
      'Its timestamps stay lower than that value’s until its clock catches up. For 30 seconds, its writes are confirmed and then ignored.',
  },
};
