import type { LessonWords } from '../../teaching/lesson.ts';

export const pressPayAgain: LessonWords = {
  title: 'Timeouts and retries',
  question:
    'Having paid 20, the customer sends another 20. It times out, and so does one retry. What can the customer conclude about the total?',
  choices: ['It must still be 20', 'It is 20, 40 or 60', 'It must be 40 now', 'It must be 60 now'],
  headline: 'It could be 20, 40 or 60: a timeout does not say what happened.',
  term: {
    name: 'Idempotent request',
    definition:
      'A request that has the same effect however often it arrives, and so is safe to retry after a timeout.',
  },
  labels: { n1: 'Bank', n2: 'Customer', n3: 'Shop' },
  runs: {
    main: 'Our run',
    'none-arrive': 'If neither arrives',
    'one-arrives': 'If only one arrives',
    quorum: 'A quorum write',
    ids: 'Payments with IDs',
  },
  decides:
    'The bank’s total in three runs: 20, 40 and 60. In each of them, the customer saw the same two timeouts.',
  explains:
    'A lost request and a lost reply look the same to the sender. In our run only the replies were lost, so the retry paid a second time. The customer cannot tell, so the bank must make retries safe by recognising a payment it has already seen.',
  hint: 'Ask the customer to look only at their phone, not at the wall, and to say how much they have paid. Then ask what the bank would need in order to tell a retry from a new payment.',
  interview: 'You send a payment request and it times out. What do you do?',
  answer:
    'Treat the outcome as unknown. Retry with the same idempotency key, so that the server applies the payment at most once, or look up its status by that key.',
  slides: {
    lobby: {
      say: 'You press Pay, the spinner turns, and nothing comes back. We will find out whether it is safe to press again.',
    },
    first: {
      caption: 'The bank adds up every payment request it receives.',
      outcome: 'The customer pays 20 and gets a confirmation.',
      say: 'A payment takes two messages: a request to the bank, and a reply back.',
      cards: { n2: { button: 'Pay 20', prompt: 'Pay for your first order.' } },
    },
    network: {
      caption:
        'The network can lose messages in either direction. After five seconds without a reply, the customer sees a timeout.',
      say: 'Think of paying on your phone as the train enters a tunnel.',
    },
    question: {
      say: 'Put yourself in the customer’s place. You have seen one confirmation and two timeouts, and nothing else.',
    },
    pay: {
      caption: 'During a one-way partition, the customer pays 20 more.',
      outcome: 'The bank counts it, but its reply is lost: a timeout.',
      say: 'We can see both ends on the wall. The customer sees only the timeout.',
      cards: { n2: { button: 'Pay 20', prompt: 'Pay for your second order.' } },
      faq: [
        {
          question: 'Doesn’t TCP guarantee delivery?',
          answer:
            'TCP resends for a while and then gives up. When it does, the sender still does not know whether the other side acted on the request.',
        },
      ],
    },
    retry: {
      caption: 'The customer retries.',
      outcome: 'The bank takes it for a new payment. That reply is lost too.',
      say: 'Nothing in the request says that it is a repeat.',
      cards: { n2: { button: 'Retry: pay 20', prompt: 'No confirmation came. Try the same payment again.' } },
    },
    total: {
      caption: 'The bank and the shop check the total.',
      outcome: 'It is 60: the second order was paid twice.',
      say: 'That is what happened this time. But could the customer have known?',
      cards: {
        n1: { button: 'Check total', prompt: 'How much have you taken from the customer?' },
        n3: { button: 'Check total', prompt: 'You sold two orders of 20. How much was paid?' },
      },
    },
    'lost-requests': {
      caption: 'Now suppose the requests are lost instead.',
      outcome: 'The total stays at 20, with the same two timeouts.',
      say: 'Here the bank never heard of the second order. The customer’s screen looks exactly as before.',
    },
    cases: {
      caption: 'Three different faults look the same to the customer.',
      outcome: 'Yet the totals are 20, 40 and 60.',
      say: 'Giving up risks not paying, and retrying risks paying twice.',
      checks: { replies: { label: 'What the customer sees', yes: 'A reply', no: 'Two timeouts' } },
    },
    result: {
      say: 'A request has three outcomes: success, failure and unknown. A timeout is the third.',
      faq: [
        {
          question: 'Would a longer timeout help?',
          answer:
            'It helps with slow replies, but not with lost ones. However long you wait, silence does not tell you which message was lost.',
        },
      ],
    },
    quorum: {
      caption: 'Replicated databases have the same problem.',
      outcome: 'Writing blue misses its quorum and times out, but one copy has it.',
      say: 'This is Cassandra with three copies. Two must confirm a write, and a partition lets only one do so.',
    },
    spread: {
      caption: 'The partition heals, and r2 reads.',
      outcome: 'It gets blue: the write that timed out has taken effect.',
      say: 'Nothing undoes a write that missed its quorum. Here too, a timeout means unknown.',
    },
    ids: {
      caption: 'The fix: a payment ID makes the request idempotent.',
      outcome: 'Payment #2 arrives twice, but is recorded only once.',
      say: 'The ID is called an idempotency key. The replies are still lost, but the customer can now retry safely until one gets through.',
      cards: { n2: { button: 'Pay 20, ID #2' } },
    },
  },
  apply: {
    question: 'A request to a thermostat times out. Which request is safe to send again?',
    choices: ['Raise the temperature by 2°', 'Toggle the heating', 'Set the temperature to 21°'],
    explains:
      'Setting 21° twice has the same effect as setting it once, so it is idempotent. Raising or toggling twice does not.',
  },
};
