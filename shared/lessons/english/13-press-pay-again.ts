import type { LessonWords } from '../../teaching/lesson.ts';

export const pressPayAgain: LessonWords = {
  title: 'Timeouts and retries',
  question:
    'Over an unreliable link, the customer pays another 20. It times out, as does one retry. What can they conclude about the total?',
  choices: ['It is 20', 'It is 20, 40 or 60', 'It is 40', 'It is 40 or 60'],
  headline: '20, 40 or 60. In our run, two timeouts hid two payments.',
  term: {
    name: 'Idempotent request',
    definition: 'A request that has the same effect whether it arrives once or several times in a row.',
  },
  labels: {
    n1: 'Bank',
    n2: 'Customer',
    n3: 'Shop',
    heater: 'Thermostat',
    phone: 'Phone',
  },
  runs: {
    main: 'Our run',
    'none-arrive': 'If neither arrives',
    'one-arrives': 'If only one arrives',
    'give-up': 'Never retry',
    persist: 'Retry until confirmed',
    ids: 'Retry with a payment ID',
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
      caption: 'A payment is two messages: a request and a reply.',
      outcome: 'The bank adds 20, and the customer gets a confirmation.',
      say: 'The bank adds up every request that it receives. Think of paying on your phone as the train enters a tunnel: either message can be lost.',
      cards: { n2: { button: 'Pay 20', prompt: 'Pay for your first order.' } },
    },
    question: {
      given: 'The network can lose messages in either direction.',
      cards: { n2: { button: 'Pay 20' } },
      say: 'Put yourself in the customer’s place. You have seen one confirmation and two timeouts, and nothing else.',
    },
    pay: {
      caption: 'A one-way partition begins. The customer pays 20 more.',
      outcome: 'The bank counts it, but its reply never arrives: a timeout.',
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
      caption: 'The customer retries, and the bank checks its total.',
      outcome: 'It took the retry for a new payment: 60.',
      say: 'Nothing in the request says that it is a repeat.',
      cards: {
        n1: { button: 'Check total', prompt: 'How much have you taken from the customer?' },
        n3: { button: 'Check total', prompt: 'You sold two orders of 20. How much was paid?' },
        n2: { button: 'Retry: pay 20', prompt: 'No confirmation came. Try the same payment again.' },
      },
    },
    'lost-requests': {
      caption: 'What if the requests are lost instead?',
      outcome: 'The same two timeouts, but the total is 20.',
      say: 'Here the bank never heard of the second order. The customer’s screen looks exactly as before.',
      cards: { n2: { button: 'Pay 20' } },
    },
    'one-of-each': {
      caption: 'What if first a reply is lost, and then a request?',
      outcome: 'The same two timeouts, but the total is 40.',
      say: 'Three different faults look the same to the customer. Giving up risks not paying, and retrying risks paying twice.',
      cards: { n2: { button: 'Pay 20' } },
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
    policy: {
      caption: 'You build the payment app. What should it do after a timeout?',
      options: { ids: 'Retry with an ID', 'give-up': 'Never retry', persist: 'Retry until confirmed' },
      cards: { n2: { button: 'Pay 20' } },
      say: 'Every policy meets the same network: it loses the first request, then a reply, and then it recovers.',
    },
    ids: {
      caption: 'A reply is lost, and the app retries with the same ID.',
      outcome: 'Payment #2 arrives twice, but is recorded once.',
      say: 'The picture begins after the first attempt, which was lost. The ID is called an idempotency key. The app chooses it once, before the first attempt. The bank recognises it, and only repeats its confirmation.',
      cards: { n2: { button: 'Pay 20, ID #2' } },
    },
    'give-up': {
      caption: 'The request is lost, and the app gives up.',
      outcome: 'The second order is never paid.',
      say: 'Nobody pays twice, but the customer still does not know whether they have paid at all.',
      cards: { n2: { button: 'Pay 20' } },
    },
    persist: {
      caption: 'A reply is lost, and the app retries.',
      outcome: 'Confirmed at last, but the second order is paid twice.',
      say: 'The picture begins after the first attempt, which was lost. The app saw one confirmation, and the bank saw two payments.',
      cards: { n2: { button: 'Pay 20' } },
    },
    policies: {
      caption: 'Three policies on the same network.',
      outcome: 'Exactly once needs retries, and an ID that the bank remembers.',
      say: 'Never retrying is called at-most-once delivery, and retrying at-least-once. With an ID, the request may still arrive twice, but it takes effect once.',
      checks: {
        'at-least-once': { label: 'At least once', yes: 'Yes', no: 'Not paid' },
        'at-most-once': { label: 'At most once', yes: 'Yes', no: 'Paid twice' },
      },
    },
    idempotent: {
      caption: 'With an ID, the customer can retry until a reply arrives.',
      say: 'The bank has to remember each ID for as long as a retry can arrive.',
      faq: [
        {
          question: 'Is an idempotent request always safe to retry?',
          answer:
            'No. If somebody else writes between the two attempts, a repeated “set” overwrites their change. A request ID avoids that, because the server recognises the retry and ignores it.',
        },
      ],
    },
    'set-twice': {
      caption: '“Set to 21°” arrives twice.',
      outcome: 'The result is 21°, as if it had arrived once.',
      say: 'Raising twice would give 23°. If somebody else changed the setting between the attempts, even this retry would undo their change.',
      cards: { phone: { button: 'Set to 21°' } },
    },
    summary: {
      takeaway: 'A timeout means “unknown”. Give requests an ID before you retry.',
      faq: [
        {
          question: 'Does a timeout mean that a cable is cut?',
          answer:
            'No. A firewall rule, a congested link and a frozen server all look the same to the client: too late is indistinguishable from never.',
        },
      ],
    },
  },
  apply: {
    question:
      'Only you control a thermostat, over an unreliable link. A request times out. Which one is safe to send again?',
    choices: ['Raise by 2°', 'Toggle the heating', 'Set to 21°'],
    explains:
      'Setting 21° twice has the same effect as setting it once, so it is idempotent. Raising or toggling twice does not. If somebody else changed the setting in between, even this retry would undo their change.',
  },
};
