import type { LessonWords } from '../../teaching/lesson.ts';

export const answerBeforeQuestion: LessonWords = {
  title: 'Message order in a chat',
  question: 'The link from A to C fails. A asks, and B replies. What does C see?',
  choices: ['Neither message yet', 'The reply without the question', 'The question, then the reply'],
  headline: 'C gets the reply without the question.',
  term: {
    name: 'Causal consistency',
    definition:
      'Nobody sees an effect before its cause: a reply never appears without the message it answers.',
  },
  labels: { n1: 'Phone A', n2: 'Phone B', n3: 'Phone C', room: 'chat' },
  runs: { main: 'Messages travel alone', causal: 'Messages carry their history' },
  decides: 'C’s read during the partition, which returned the reply but not the question.',
  explains:
    'The reply had a direct path from B to C, but the question had none from A to C. Every message arrived in the end, yet nothing kept them in order. A causally consistent chat shows a reply only together with what came before it.',
  hint: 'Have the student at C read their screen aloud, and ask what they think they have been told to do. A chat can keep causal order without refusing any message: it either sends the history along or holds a reply back until the question arrives.',
  interview: 'What should a chat guarantee about the order of messages?',
  answer:
    'Causal order: nobody sees a reply before the message it answers. Unlike linearizability, this can be guaranteed while staying available during a partition.',
  slides: {
    lobby: {
      say: 'The three of you in each cluster share a group chat. Every phone keeps its own copy of it.',
    },
    hello: {
      caption: 'Each phone sends its messages directly to the others.',
      outcome: 'All three now show C’s message.',
      say: 'Messages appear in the order of arrival. A sender keeps retrying until every phone has confirmed the message, so none is ever lost. No phone forwards the messages of another.',
      cards: { n3: { button: 'Say hello', prompt: 'Start the conversation.' } },
    },
    question: {
      given: 'Phones never forward or delay messages.',
      say: 'B can still reach both of the others. Trace the path of each message separately.',
    },
    ask: {
      caption: 'The link between A and C fails, and A asks a question.',
      outcome: 'B receives it. The copy for C is stuck.',
      say: 'This is a partial partition: both still reach B, and nobody gets an error. A’s phone keeps trying to deliver the question to C.',
      cards: {
        n1: { button: 'Ask', prompt: 'You want to know whether an old file can go.' },
        n2: { button: 'Open chat', prompt: 'Is there anything new?' },
      },
    },
    read: {
      caption: 'B replies to both, and C opens the chat.',
      outcome: 'It shows “Yes”, but not the question that it answers.',
      say: 'Ask the student at C what they are supposed to do.',
      faq: [
        {
          question: 'Would timestamps fix the order?',
          answer:
            'No. A timestamp can sort the messages that C has, but it cannot tell C that one is missing.',
        },
      ],
      cards: {
        n2: { button: 'Reply', prompt: 'Answer A’s question.' },
        n3: { button: 'Open chat', prompt: 'What does your chat say?' },
      },
    },
    heal: {
      caption: 'The partition heals.',
      outcome: 'The question finally reaches C, after its reply.',
      say: 'That is eventual consistency: all copies end up with the same messages. It promises nothing about what you see on the way.',
      cards: {
        n3: { button: 'Open chat', prompt: 'Does the reply make sense now?' },
      },
    },
    result: {
      say: 'Ask for other conversations in which the order matters. Then ask what B’s reply would have to bring along.',
    },
    causal: {
      caption: 'The fix: a reply carries everything its sender has seen.',
      say: 'This is the same partition. B sends its whole version of the chat, so the question travels with the reply. A message depends on everything that its sender had seen. Messages that do not depend on each other need no order.',
      faq: [
        {
          question: 'Isn’t it expensive to send the whole history?',
          answer:
            'Yes. Real systems send only a small summary, such as a vector clock, and the receiver holds a message back until it has everything the summary names.',
        },
      ],
    },
    compare: {
      caption: 'The same partition, twice.',
      outcome: 'Causal order costs no availability.',
      say: 'Neither chat refused a message. The CAP theorem rules out linearizability during a partition, but not causal consistency, as long as each user stays with their own copy.',
      checks: {
        order: { label: 'C saw the reply', yes: 'With its question', no: 'Without its question' },
        available: { label: 'Requests', yes: 'All succeeded', no: 'Some failed' },
      },
    },
    'either-order': {
      caption: 'Neither sender had seen the other’s post.',
      outcome: 'The phones disagree on the order, and that is allowed.',
      say: 'The two posts are concurrent: neither can be the cause of the other.',
      cards: { n1: { button: 'Post' }, n3: { button: 'Post' } },
    },
    summary: { takeaway: 'Causal consistency: no reply appears without its question.' },
  },
  apply: {
    question: 'A and C post at once. Which order does causal consistency require?',
    choices: ['A’s post first', 'The same on every phone', 'No particular order'],
    explains:
      'Causal consistency orders only events where one could have influenced the other. Unrelated posts may reach different readers in different orders.',
  },
};
