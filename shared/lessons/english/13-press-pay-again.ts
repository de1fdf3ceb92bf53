import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const pressPayAgain: LessonWords = {
  title: 'Timeouts and retries',
  question:
    'The customer has paid 20. Over an unreliable link, they pay another 20, and retry once. Both attempts time out. What do they know about the total?',
  choices: ['It is 20', 'It is 20, 40 or 60', 'It is 40', 'It is 40 or 60'],
  headline: 'The total could be 20, 40 or 60.',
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
    'A lost request and a lost reply look the same to the sender. A request that times out is unanswered: the sender has been told neither yes nor no. Engineers say that its outcome is unknown. In our run only the replies were lost, so two timeouts hid two payments. The customer cannot tell, so the bank must make retries safe.',
  hint: 'Ask the customer to look only at their phone, not at the wall, and to say how much they have paid. Then ask what the bank would need in order to tell a retry from a new payment.',
  interview: 'You send a payment request and it times out. What do you do?',
  answer:
    'Assume that it may have taken effect. Retry with the same idempotency key, so that the server applies the payment at most once, or look up its status by that key.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'You press Pay, the spinner turns, and nothing comes back. After a while the app stops waiting, which is called a timeout. Has the payment gone through?',
        'Three nodes take part: the customer’s computer, the bank’s and a shop’s. You will find out whether it is safe to press again, and how real payment systems make it safe.',
      ),
    },
    first: {
      caption: 'A payment is two messages: a request and a reply.',
      outcome: 'The bank adds 20, and the customer gets a confirmation.',
      explanation:
        'The picture shows the messages between the customer and the bank, in order of time. The bank keeps the total that the customer has paid, and adds every request that reaches it. Think of paying as your train enters a tunnel: either of the two messages can be lost.',
      cards: { n2: { button: 'Pay 20', prompt: 'Pay for your first order.' } },
    },
    question: {
      given: 'The network can lose messages in either direction.',
      explanation:
        'The picture shows only what the customer has seen: one confirmation, and two timeouts. A retry sends the same request once more. For each of the two attempts, think about which message may have been lost.',
      cards: { n2: { button: 'Pay 20' } },
    },
    pay: {
      caption: 'The link now loses everything that the bank sends. The customer pays 20 more.',
      outcome: 'The bank counts the payment, but its reply never arrives: a timeout.',
      explanation:
        'We can see both ends, so we know that the total is 40. The customer sees only that no reply came within five seconds.',
      cards: { n2: { button: 'Pay 20', prompt: 'Pay for your second order.' } },
      faq: [
        {
          question: 'Doesn’t the internet’s protocol, TCP, guarantee delivery?',
          answer:
            'TCP resends for a while and then gives up. When it does, the sender still does not know whether the other side acted on the request.',
          forStudents: true,
        },
      ],
    },
    retry: {
      caption: 'The customer retries, and the bank checks its total.',
      outcome: 'The bank took the retry for a new payment, so the total is 60.',
      explanation:
        'Nothing in the request says that it is a repeat. The customer has now paid twice for the second order, and has still not seen a confirmation.',
      cards: {
        n1: { button: 'Check total', prompt: 'How much have you taken from the customer?' },
        n3: { button: 'Check total', prompt: 'You sold two orders of 20. How much was paid?' },
        n2: { button: 'Retry: pay 20', prompt: 'No confirmation came. Try the same payment again.' },
      },
    },
    'lost-requests': {
      caption: 'What if the requests are lost instead?',
      outcome: 'The customer sees the same two timeouts, but the total is 20.',
      explanation:
        'In this run, the link fails in the other direction, so the bank never hears of the second order. The customer’s screen looks exactly as before.',
      cards: { n2: { button: 'Pay 20' } },
    },
    'one-of-each': {
      caption: 'What if first a reply is lost, and then a request?',
      outcome: 'The customer sees the same two timeouts, but the total is 40.',
      explanation:
        'Three different faults look the same to the customer. Giving up risks not paying at all, and retrying risks paying twice.',
      cards: { n2: { button: 'Pay 20' } },
    },
    result: {
      reason: 'A timeout does not say whether the request or only the reply was lost.',
      faq: [
        {
          question: 'Would a longer timeout help?',
          answer:
            'It helps with slow replies, but not with lost ones. However long you wait, silence does not tell you which message was lost.',
          forStudents: true,
        },
      ],
    },
    policy: {
      caption: 'You build the payment app. What should it do after a timeout?',
      options: { ids: 'Retry with an ID', 'give-up': 'Never retry', persist: 'Retry until confirmed' },
      explanation:
        'The app can give up, or keep retrying until it gets a confirmation. Or it can give each payment a number, its ID, and send that with every retry. Whichever you choose, the network will lose the first request, then lose a reply, and then recover. This choice is not graded.',
      cards: { n2: { button: 'Pay 20' } },
    },
    ids: {
      caption: 'A reply is lost, and the app retries with the same ID.',
      outcome: 'Payment #2 arrives twice, but is recorded once.',
      explanation:
        'The picture leaves out the first attempt, which never reached the bank. The app chose the ID once, before the first attempt. The bank keeps a list of the IDs that it has seen, so it recognises the retry, and only repeats its confirmation.',
      say: 'The ID is called an idempotency key.',
      cards: { n2: { button: 'Pay 20, ID #2' } },
    },
    'give-up': {
      caption: 'The request is lost, and the app gives up.',
      outcome: 'The second order is never paid.',
      explanation:
        'Nobody pays twice with this policy. But the order is not paid, and the customer cannot even be sure of that, because a lost reply would have looked the same.',
      cards: { n2: { button: 'Pay 20' } },
    },
    persist: {
      caption: 'A reply is lost, and the app retries.',
      outcome: 'The payment is confirmed at last, but the second order is paid twice.',
      explanation:
        'The picture leaves out the first attempt, which never reached the bank. The next two both did. The app saw one confirmation, and the bank saw two payments.',
      cards: { n2: { button: 'Pay 20' } },
    },
    policies: {
      caption: 'Here are all three policies on the same network.',
      outcome: 'To pay exactly once, you need retries, and an ID that the bank remembers.',
      explanation:
        'An app that never retries pays at most once, but perhaps not at all. An app that retries until it is confirmed pays at least once, but perhaps twice. With an ID, the request may still arrive twice, but it takes effect only once.',
      checks: {
        'at-least-once': { label: 'At least once', yes: 'Yes', no: 'Not paid' },
        'at-most-once': { label: 'At most once', yes: 'Yes', no: 'Paid twice' },
      },
    },
    idempotent: {
      caption: 'With an ID, the customer can safely retry until a reply arrives.',
      explanation:
        'A plain “add 20” changes the total every time that it arrives. “Add #2: 20” puts payment #2 on the bank’s list, unless it is there already. So that request is idempotent. The bank must remember each ID for as long as a retry can still arrive.',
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
      explanation:
        'Setting a value is idempotent by itself. Raising by 2° twice would give 23°, and toggling twice would undo the change. But if somebody else could change the setting between the attempts, even this retry would overwrite their change. An ID avoids that too.',
      cards: { phone: { button: 'Set to 21°' } },
    },
    apply: {
      given: 'These requests carry no ID.',
      explanation:
        'The thermostat is set to 19°. The link has failed in one direction, a one-way partition, so its replies are lost. Imagine that each request arrives twice, and compare that with arriving once.',
    },
    summary: {
      takeaway:
        'A timeout is not a refusal: an unanswered request may have taken effect. Give a request an ID before you retry it, and have the server remember the IDs.',
      explanation:
        'No network can promise that a message arrives exactly once. Retrying gets a request through once the network recovers, and an idempotent request makes sure that repeats do no harm.',
      faq: [
        {
          question: 'Does a timeout mean that a cable is cut?',
          answer:
            'No. A firewall rule, a congested link and a frozen server all look the same to the client: too late is indistinguishable from never.',
          forStudents: true,
        },
      ],
    },
  },
  apply: {
    question:
      'Only you control a thermostat, over an unreliable link. A request times out. Which request is safe to send again?',
    choices: ['Raise by 2°', 'Toggle the heating', 'Set to 21°'],
    explains:
      'Setting 21° twice has the same effect as setting it once, so it is idempotent. Raising or toggling twice does not. If somebody else changed the setting in between, even this retry would undo their change.',
  },
};
