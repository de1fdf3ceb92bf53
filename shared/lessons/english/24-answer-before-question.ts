import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const answerBeforeQuestion: LessonWords = {
  title: 'Message order in a chat',
  question: 'The link between phones A and C fails. A asks a question, and B replies. What does C see?',
  choices: ['Neither message yet', 'The reply without the question', 'The question, then the reply'],
  headline: 'C sees the reply without the question.',
  term: {
    name: 'Causal consistency',
    definition:
      'Nobody sees an effect before its cause: a reply never appears without the message it answers.',
  },
  labels: { n1: 'Phone A', n2: 'Phone B', n3: 'Phone C', room: 'chat' },
  runs: { main: 'A simple chat', 'held-back': 'Hold replies back', causal: 'Send the whole chat' },
  decides: 'C’s read during the partition, which returned the reply but not the question.',
  explains:
    'The reply had a working link from B to C, but the question had none from A to C. Every message arrived in the end, yet nothing kept them in order. B’s reply was caused by A’s question, and C saw the effect before its cause.',
  hint: 'Have the student at C read their screen aloud, and ask what they think they have been told to do. A chat can keep causal order without refusing any message: it either sends the history along or holds a reply back until the question arrives.',
  interview: 'What should a chat guarantee about the order of messages?',
  answer:
    'Causal order: nobody sees a reply before the message it answers. Unlike linearizability, this can be guaranteed while staying available during a partition, as long as each user stays with the same copy.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'Three friends share a group chat. Each phone keeps its own copy of the chat, and sends new messages straight to the other two. No message is ever lost.',
        'Is that enough for the conversation to make sense? You will see what happens when one link fails, and which order a chat really needs to keep.',
      ),
      say: 'The three students of each cluster share one chat.',
    },
    hello: {
      caption: 'Each phone sends its messages directly to the others.',
      outcome: 'All three now show C’s message.',
      explanation:
        'Each circle is a phone, with its copy of the chat. Messages appear in the order in which they arrive. A sender keeps retrying until every phone has its message. No phone passes on somebody else’s message.',
      cards: { n3: { button: 'Say hello', prompt: 'Start the conversation.' } },
    },
    question: {
      given: 'A phone shows each message as soon as it arrives, and never passes it on.',
      explanation:
        'Only one link fails, so B can still reach both of the others. A will ask “Delete?”, and B will answer “Yes”. Trace the path of each message separately.',
    },
    ask: {
      caption: 'The link between A and C fails, and A asks a question.',
      outcome: 'B receives the question. The copy for C is stuck.',
      explanation:
        'A’s phone keeps trying to deliver the question to C. Nobody gets an error, and C has no idea that anything was sent. This partition is partial, because both still reach B.',
      cards: {
        n1: { button: 'Ask', prompt: 'You want to know whether an old file can go.' },
        n2: { button: 'Open chat', prompt: 'Is there anything new?' },
      },
    },
    read: {
      caption: 'B replies to both, and C opens the chat.',
      outcome: 'C’s chat shows “Yes”, but not the question that it answers.',
      explanation:
        'On C’s phone, the chat reads “Anyone?”, and then “Yes”. It looks like a reply to C’s own message. C cannot tell that B has just agreed to delete something.',
      say: 'Ask the student at C what they think has happened.',
      faq: [
        {
          question: 'Would timestamps fix the order?',
          answer:
            'No. A timestamp can sort the messages that C has, but it cannot tell C that one is missing.',
          forStudents: true,
        },
      ],
      cards: {
        n2: { button: 'Reply', prompt: 'Answer A’s question.' },
        n3: { button: 'Open chat', prompt: 'What does your chat say?' },
      },
    },
    heal: {
      caption: 'The link works again.',
      outcome: 'The question finally reaches C, after its reply.',
      explanation:
        'All three phones now have the same messages, but C still shows them in the wrong order. Delivering every message promises nothing about their order.',
      cards: {
        n3: { button: 'Open chat', prompt: 'Does the reply make sense now?' },
      },
    },
    result: {
      reason: 'The reply has a working link to C, and the question does not.',
      say: 'Ask for other conversations in which the order matters. Then ask how C could tell that a message is missing.',
    },
    causal: {
      caption:
        'The usual fix: C holds the reply back until the question arrives. B’s “Yes” comes with a hidden note of what B had read, so C knows what is missing.',
      explanation:
        'The same link is down, and the same messages travel. But B had read the question before replying, so the reply names the question as its cause. C receives “Yes”, finds that the cause is missing, and does not show the reply yet. Once the link works again, C shows both in the right order. This is called causal delivery.',
      faq: [
        {
          question: 'Must a message list everything that its sender has seen?',
          answer:
            'A short summary is enough: how many messages the sender has seen from each phone. That summary is a vector clock.',
          forStudents: true,
        },
      ],
    },
    compare: {
      caption:
        'Instead of holding replies back, B can send its whole chat. The question then travels with the reply.',
      outcome: 'Unlike the simple chat, this keeps the order, and it refuses no request.',
      explanation:
        'The table compares this with the first chat, which held nothing back. Sending everything spares C the wait, but the messages grow with the chat. A request is sending a message, or opening the chat. In both chats, every request succeeded at once, although a link was down. No request has to wait for another phone. At worst, a message is shown later, once its causes have arrived.',
      say: 'The CAP theorem rules out linearizability during a partition, but not causal consistency, as long as each user stays with their own copy.',
      checks: {
        order: { label: 'C saw the reply', yes: 'With its question', no: 'Without its question' },
        available: { label: 'Requests', yes: 'All succeeded', no: 'Some not served' },
      },
    },
    'either-order': {
      caption: 'Neither sender had seen the other’s post.',
      outcome: 'The phones disagree on the order, and that is allowed.',
      explanation:
        'Each phone shows its own post first. The two posts are concurrent: neither can be the cause of the other, so causal consistency says nothing about their order. Making every phone show the same order is a further guarantee.',
      cards: { n1: { button: 'Post' }, n3: { button: 'Post' } },
    },
    apply: {
      explanation:
        'This is a new, empty chat, and all links work. A posts “Lunch?” while C posts “Snow!”. Ask yourself whether either post can be the cause of the other.',
    },
    summary: {
      takeaway:
        'With causal consistency, no reply appears without its question. Unrelated messages can still appear in different orders.',
      explanation:
        'In the picture, the link works again: the question reaches C, which then shows the reply that it had held back. Delivering every message is not enough, because messages can overtake each other. A chat must also show each message after everything that its sender had read. That works even while links are down.',
    },
  },
  apply: {
    question: 'A and C post at the same moment. Which order does causal consistency require?',
    choices: ['A’s post first', 'The same on every phone', 'No particular order'],
    explains:
      'Causal consistency orders only events where one could have influenced the other. Unrelated posts may reach different readers in different orders.',
  },
};
