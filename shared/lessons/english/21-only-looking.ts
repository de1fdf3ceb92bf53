import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const onlyLooking: LessonWords = {
  title: 'Reading from a replica',
  question: 'In a partition, Alice spends 80. What do app and checkout read?',
  choices: ['App 10, checkout 10', 'App 90, checkout 10', 'App 90, checkout not served', 'Neither is served'],
  headline: 'The app shows a stale 90. The checkout is not served.',
  term: {
    name: 'Replication lag',
    definition: 'How far a replica is behind its primary. During a partition it grows without limit.',
  },
  labels: { n3: 'App', n4: 'Checkout', alice: 'Alice' },
  decides:
    'The two reads in group B during the partition. The local one returned 90, and the one sent to the primary went unanswered.',
  explains:
    'The app’s replica had not heard of the payment, so it returned the old balance with no warning. The checkout asked the primary, could not reach it, and got an error. Each read can make its own choice: a stale balance is harmless on a screen, but not when a sale depends on it.',
  hint: 'Make two columns on the board: answers that people only look at, and answers that something depends on. Fill them with examples from an app that everyone uses. Some will change columns during the discussion.',
  interview: 'Which reads in your system may be stale?',
  answer:
    'Sort them by what is done with the result. A stale balance does little harm on a screen, and a lot of harm if a payment depends on it.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'A database often has one main server, the primary, and copies of it nearer to the users, called replicas. Most requests only read, so it is tempting to send them all to the nearest replica.',
        'You will find out which reads can safely go there when the network breaks.',
      ),
    },
    payment: {
      caption: 'The primary takes a deposit, and copies it to the replicas.',
      outcome: 'Alice has 90, on every copy.',
      say: 'The primary confirms a payment once one replica has it, and the others follow a moment later. The primary stays the same throughout this lesson.',
      cards: { n1: { button: 'Deposit 90', prompt: 'You are the primary. Alice opens her account.' } },
    },
    readers: {
      caption: 'The app reads its own copy. The checkout asks the primary.',
      outcome: 'Both get 90.',
      say: 'The app only displays the balance. The checkout decides whether to hand over goods.',
      cards: {
        n3: { button: 'Show balance', prompt: 'Alice opens her banking app.' },
        n4: { button: 'Checkout: read', prompt: 'Can Alice pay for a coffee?' },
      },
    },
    question: {
      given: 'Only the checkout asks the primary.',
      say: 'For each of the two readers, ask which node answers, and what that node knows.',
    },
    spend: {
      caption: 'A network partition begins. In A, Alice spends 80.',
      outcome: 'She has 10 left, but the update does not reach B.',
      say: 'This payment is confirmed and safe on two nodes. To the replicas in B, it could just be a quiet day.',
      cards: { n2: { button: 'Pay 80', prompt: 'Alice buys a jacket.' } },
    },
    replica: {
      caption: 'The app reads its own copy.',
      outcome: 'It shows 90: a stale read, with no error.',
      say: 'Ask the student at the app whether anything on their phone says that the value is old.',
      faq: [
        {
          question: 'Could the replica warn that it is behind?',
          answer:
            'It can tell how long it has not heard from the primary. Good apps show “last updated” with the value, or stop answering beyond a limit.',
        },
      ],
      cards: { n3: { button: 'Show balance', prompt: 'Alice opens her banking app.' } },
    },
    primary: {
      caption: 'The checkout asks the primary.',
      outcome: 'Its request stops at the partition, and times out.',
      say: 'So it sells nothing. Had the checkout trusted its own replica, it would have believed in 80 that no longer exist.',
      cards: { n4: { button: 'Checkout: read', prompt: 'Alice wants to buy shoes for 60.' } },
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
    lag: {
      caption: 'The replica stays behind for as long as the partition lasts.',
      say: 'Read a replica only where a stale answer does no harm. Lag exists without a partition too. It is then usually milliseconds, but nothing guarantees that.',
    },
    'old-password': {
      caption: 'The password changes, and the update is still on its way.',
      outcome: 'The replica would still accept the old one.',
      say: 'Nothing is broken here: the link is only slow. The same lag would do no harm to a statement or a view count.',
      cards: { n1: { button: 'Change password' }, n3: { button: 'Check password' } },
    },
    summary: { takeaway: 'A replica may be stale. The primary may be unreachable.' },
  },
  apply: {
    question: 'This replica is 2 s behind. Which read must go to the primary?',
    choices: ['Last month’s statement', 'A video’s view count', 'A password check'],
    explains:
      'Access depends on the answer: a lagging replica would still accept a password that has just been changed. The other two are only looked at.',
  },
};
