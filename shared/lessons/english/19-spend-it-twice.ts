import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const spendItTwice: LessonWords = {
  title: 'A bank in a partition',
  question: 'In a partition, Alice pays Bob 100 and Carol 100. After the heal, what is the total?',
  choices: ['300: one succeeds', '300: Alice owes 100', '300: both are refused', '400: both count'],
  headline: '400: Alice has lost 100, but Bob and Carol each gained 100.',
  term: {
    name: 'Double spending',
    definition:
      'The same money is paid out twice, because two nodes each check the balance without the other.',
  },
  labels: { alice: 'Alice', bob: 'Bob', carol: 'Carol' },
  runs: { main: 'Each node decides alone', connected: 'No partition', etcd: 'A majority must agree' },
  decides:
    'The two payments, which both succeeded, and the three balances after the partition healed, which add up to 400.',
  explains:
    'Each side saw 100 in Alice’s account, so each allowed the payment. Both then wrote a balance of 0, and the merge kept one of those zeros. Bob and Carol each kept their payment. A rule such as “never spend more than you have” needs coordination: a node cannot check it alone.',
  hint: 'Ask the students who made the payments whether they did anything wrong. Some real cash machines do pay out while they cannot reach the bank, up to a limit. Which limit would the class choose?',
  interview: 'Should a bank accept payments during a partition?',
  answer:
    'Compare the cost of a refused payment with the cost of one that is paid twice. The answer may differ for small and large amounts.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'A bank keeps a copy of every account at each of its branches, and each branch is a node. It never wants to refuse a customer, so each branch answers from its own copy.',
        'You will run one branch, and find out whether the money still adds up after the network between the branches has been broken.',
      ),
    },
    accounts: {
      caption: 'Three accounts hold 300 in all. Every node keeps a copy, and answers from it.',
      say: 'Payments only move money around, so the total should always be 300.',
    },
    payment: {
      caption: 'On a normal day, Alice pays Bob 100.',
      outcome: 'n1 checks its copy, then sends out the two new balances.',
      say: 'Nodes store balances, not payments. If two balances for one account conflict, the later one wins.',
      cards: { n1: { button: 'Pay Bob 100' } },
    },
    declined: {
      caption: 'Then she tries to pay Carol at n2.',
      outcome: 'Its copy says 0, so the payment is declined.',
      say: 'This is the rule that the bank relies on. Now start again from 100 each, with a partition.',
      cards: { n2: { button: 'Pay Carol 100' } },
    },
    question: {
      given: 'For each account, the later balance wins.',
      say: 'Write down the three balances as each side will see them. Then merge them, one account at a time.',
    },
    first: {
      caption: 'Now with a partition. In A, Alice pays Bob 100.',
      outcome: 'It succeeds, but the new balances do not reach B.',
      say: 'Group A now has Alice at 0 and Bob at 200. Group B knows nothing about it.',
      cards: { n1: { button: 'Pay Bob 100', prompt: 'Alice is at your counter.' } },
    },
    second: {
      caption: 'In B, Alice pays Carol 100.',
      outcome: 'B’s copy still said 100, so this succeeds too.',
      say: 'Each side is correct by its own books: on both, the accounts add up to 300.',
      cards: { n2: { button: 'Pay Carol 100', prompt: 'Alice is at your counter.' } },
    },
    heal: {
      caption: 'The partition heals, and the sides exchange their balances.',
      outcome: 'Both wrote 0 for Alice. Bob and Carol each keep 200.',
      say: 'All copies agree, and they are all wrong. Converging is not the same as being correct.',
      faq: [
        {
          question: 'Why isn’t Alice at minus 100?',
          answer:
            'Both sides wrote the value 0, and one of the two was kept. Storing the payments themselves would give minus 100: the total would be right, but Alice would be overdrawn.',
        },
      ],
      cards: {
        n1: { button: 'Check Bob', prompt: 'Time for the audit.' },
        n2: { button: 'Check Carol', prompt: 'Time for the audit.' },
        n3: { button: 'Check Alice', prompt: 'Time for the audit.' },
      },
    },
    result: {
      say: 'No merge rule can take back goods that have been handed over. Ask what would have stopped the second payment.',
    },
    'double-spending': {
      caption: 'Each side saw Alice’s 100, and paid it out.',
      say: 'A node cannot check “never spend more than you have” alone.',
    },
    majority: {
      caption: 'The fix: a payment needs a majority.',
      outcome: 'A has none, so its payment goes unanswered. Only B pays.',
      say: 'An unanswered write may still take effect. This payment cannot, because it timed out while reading the balance, before anything was written.',
      cards: { n1: { button: 'Pay Bob 100' }, n2: { button: 'Pay Carol 100' } },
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
      outcome: 'Either a customer goes unserved, or the books can go wrong.',
      say: 'Which is worse is a business decision. It depends on the amounts.',
      checks: {
        available: { label: 'Customers', yes: 'Both served', no: 'One times out' },
        correct: { label: 'Total', yes: 'Still 300', no: 'Now 400' },
      },
    },
    overdraft: {
      caption: 'Each side allows a withdrawal of 100, and both count.',
      outcome: 'Alice is overdrawn, so withdrawals are not safe.',
      say: 'No money is created now, but the rule is still broken. A deposit can never take a balance below zero.',
      cards: { n1: { button: 'Withdraw 100' }, n2: { button: 'Withdraw 100' } },
    },
    summary: { takeaway: 'A rule such as “no overdraft” needs coordination between nodes.' },
  },
  apply: {
    question:
      'A bank stores payments, not balances. What can both sides of a partition accept without risking an overdraft?',
    choices: ['Deposits', 'Withdrawals', 'Both', 'Neither'],
    explains:
      'A deposit can never take a balance below zero, whatever the other side does. A withdrawal depends on knowing about all the others.',
  },
};
