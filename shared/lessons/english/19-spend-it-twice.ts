import type { LessonWords } from '../../teaching/lesson.ts';

export const spendItTwice: LessonWords = {
  title: 'A bank in a partition',
  question:
    'During a partition, Alice pays her 100 to Bob in A, and to Carol in B. After the heal, what do the three accounts total?',
  choices: [
    '300: one payment is refused',
    '300: Alice owes 100',
    '300: both payments are refused',
    '400: both payments count',
  ],
  headline: 'Both payments succeed, and the bank creates 100 from nothing.',
  term: {
    name: 'Double spending',
    definition:
      'The same money is paid out twice, because two nodes each check the balance without the other.',
  },
  labels: { alice: 'Alice', bob: 'Bob', carol: 'Carol' },
  runs: { main: 'Each node decides alone', etcd: 'A majority must agree' },
  decides:
    'The two payments, which both succeeded, and the three balances after the partition healed, which add up to 400.',
  explains:
    'Each side saw 100 in Alice’s account, so each allowed the payment. Both then wrote a balance of 0, and the merge kept one of those zeros. Bob and Carol each kept their payment. A rule such as “never spend more than you have” needs coordination: a node cannot check it alone.',
  hint: 'Ask the students who made the payments whether they did anything wrong. Some real cash machines do pay out while they cannot reach the bank, up to a limit. Which limit would the class choose?',
  interview: 'Should a bank accept payments during a partition?',
  answer:
    'Compare the cost of a refused payment with the cost of one that is paid twice. The answer may differ for small and large amounts.',
  slides: {
    lobby: { say: 'Each of you runs a branch of a bank that never wants to turn a customer away.' },
    accounts: {
      caption: 'Alice, Bob and Carol have 100 each: 300 in all. Every node keeps a copy of each account.',
      say: 'Payments only move money around, so the total should always be 300.',
    },
    rules: {
      caption:
        'A node checks its own copy, then writes the new balances. In a conflict, the later balance wins.',
      say: 'This is last write wins, applied to each account separately. Note that nodes store balances, not payments.',
    },
    question: {
      say: 'Write down the three balances as each side will see them. Then merge them, one account at a time.',
    },
    partition: {
      caption: 'A network partition splits the bank. Both sides stay open.',
      say: 'Each side has a copy of Alice’s account that says 100.',
    },
    first: {
      caption: 'In A, Alice pays Bob 100.',
      outcome: 'Her balance covers it, so the payment succeeds.',
      say: 'Group A now has Alice at 0 and Bob at 200. Group B knows nothing about it.',
      cards: { n1: { button: 'Pay Bob 100', prompt: 'Alice is at your counter.' } },
    },
    second: {
      caption: 'In B, Alice pays Carol 100.',
      outcome: 'B’s copy still said 100, so this succeeds too.',
      say: 'Each side is correct by its own books: on both, the accounts add up to 300.',
      cards: { n4: { button: 'Pay Carol 100', prompt: 'Alice is at your counter.' } },
    },
    heal: {
      caption: 'The partition heals, and the balances merge.',
      outcome: 'Alice has 0, Bob 200 and Carol 200: 400 in all.',
      say: 'All copies agree, and they are all wrong. Converging is not the same as being correct.',
      faq: [
        {
          question: 'Why isn’t Alice at minus 100?',
          answer:
            'Both sides wrote the value 0, and one of the two was kept. Storing the payments themselves would give minus 100: the total would be right, but Alice would be overdrawn.',
        },
      ],
      cards: {
        n2: { button: 'Check Bob', prompt: 'Time for the audit.' },
        n3: { button: 'Check Alice', prompt: 'Time for the audit.' },
        n5: { button: 'Check Carol', prompt: 'Time for the audit.' },
      },
    },
    result: {
      say: 'No merge rule can take back goods that have been handed over. Ask what would have stopped the second payment.',
    },
    majority: {
      caption: 'The fix: a payment needs a majority.',
      outcome: 'Only B can pay, so the money is spent once.',
      say: 'The customer in A is turned away, although Alice had the money at that moment.',
      faq: [
        {
          question: 'Is there a middle way?',
          answer:
            'Yes. Give each side a share of the balance in advance, or allow small payments and accept the risk. Card terminals and cash machines do that.',
        },
      ],
    },
    compare: {
      caption: 'The same partition, two banks.',
      outcome: 'Either a customer is refused, or the books can go wrong.',
      say: 'Which is worse is a business decision. It depends on the amounts.',
      checks: {
        available: { label: 'Customers', yes: 'Both served', no: 'One turned away' },
        correct: { label: 'Total', yes: 'Still 300', no: 'Now 400' },
      },
    },
  },
  apply: {
    question:
      'The bank stores payments instead of balances. Which can both sides of a partition accept without risking an overdraft?',
    choices: ['Deposits', 'Withdrawals', 'Both', 'Neither'],
    explains:
      'A deposit can never take a balance below zero, whatever the other side does. A withdrawal depends on knowing about all the others.',
  },
};
