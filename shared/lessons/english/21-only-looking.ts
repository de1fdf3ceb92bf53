import type { LessonWords } from '../../teaching/lesson.ts';

export const onlyLooking: LessonWords = {
  title: 'Reading from a replica',
  question:
    'During a partition, Alice spends 80 of her 90 in A. In B, app and checkout ask for her balance. What does each get?',
  choices: ['App 10, checkout 10', 'App 90, checkout 10', 'App 90, checkout an error', 'Both get an error'],
  headline: 'The app shows a stale 90. The checkout gets an error.',
  term: {
    name: 'Replication lag',
    definition: 'How far a replica is behind its primary. During a partition it grows without limit.',
  },
  labels: { n3: 'App', n4: 'Checkout', alice: 'Alice' },
  decides:
    'The two reads in group B during the partition. The local one returned 90, and the one sent to the primary failed.',
  explains:
    'The app’s replica had not heard of the payment, so it returned the old balance with no warning. The checkout asked the primary, could not reach it, and got an error. Each read can make its own choice: a stale balance is harmless on a screen, but not when a sale depends on it.',
  hint: 'Make two columns on the board: answers that people only look at, and answers that something depends on. Fill them with examples from an app that everyone uses. Some will change columns during the discussion.',
  interview: 'Which reads in your system may be stale?',
  answer:
    'Sort them by what is done with the result. A stale balance does little harm on a screen, and a lot of harm if a payment depends on it.',
  slides: {
    lobby: { say: 'Most requests only read. It is tempting to send them all to the nearest copy.' },
    payment: {
      caption: 'The primary confirms a payment once one replica has it.',
      outcome: 'Alice has 90, on every copy.',
      say: 'The other replicas follow a moment later. The primary stays the same throughout this lesson.',
      cards: { n1: { button: 'Pay 10', prompt: 'You are the primary. Alice buys lunch.' } },
    },
    readers: {
      caption: 'The banking app reads its own replica. The shop’s checkout always asks the primary.',
      say: 'The app only displays the balance. The checkout decides whether to hand over goods.',
    },
    question: { say: 'For each of the two readers, ask which node answers, and what that node knows.' },
    partition: {
      caption: 'A network partition separates the app and the checkout from the primary.',
      say: 'The replicas in B stop receiving updates. From where they stand, it could just be a quiet day.',
    },
    spend: {
      caption: 'In A, Alice spends 80.',
      outcome: 'The primary and one replica have it: she has 10 left.',
      say: 'This payment is confirmed and safe. Group B has not heard of it.',
      cards: { n2: { button: 'Pay 80', prompt: 'Alice buys a jacket.' } },
    },
    replica: {
      caption: 'The app reads its replica.',
      outcome: 'It shows 90: a stale read that looks like any other.',
      say: 'Ask the student at the app whether anything on their phone says that the value is old.',
      faq: [
        {
          question: 'Could the replica warn that it is behind?',
          answer:
            'It can tell how long it has not heard from the primary. Good apps show “last updated” with the value, or stop answering beyond a limit.',
        },
      ],
      cards: { n3: { button: 'Show the balance', prompt: 'Alice opens her banking app.' } },
    },
    primary: {
      caption: 'The checkout asks the primary.',
      outcome: 'It gets an error, rather than selling to someone who cannot pay.',
      say: 'Had the checkout trusted its own replica, it would have believed in 80 that no longer exist.',
      cards: { n4: { button: 'Check her funds', prompt: 'Alice wants to buy shoes for 60.' } },
    },
    heal: {
      caption: 'The partition heals.',
      outcome: 'The replicas catch up, and the app shows 10.',
      say: 'The stale number on the screen has corrected itself. A sale would not have.',
      cards: { n3: { button: 'Refresh', prompt: 'The connection is back.' } },
    },
    result: {
      say: 'In the same database, one read chose availability and the other chose consistency. Both chose well.',
      faq: [
        {
          question: 'Are replicas up to date when there is no partition?',
          answer:
            'Usually to within milliseconds, but with no guarantee. Under heavy load a replica can fall minutes behind.',
        },
      ],
    },
  },
  apply: {
    question: 'Which of these reads must go to the primary?',
    choices: [
      'Showing last month’s statement',
      'Counting a video’s views',
      'Checking that a password is still valid',
    ],
    explains:
      'Access depends on the answer: a lagging replica would still accept a password that has just been changed. The other two are only looked at.',
  },
};
