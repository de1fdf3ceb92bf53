import type { LessonWords } from '../../teaching/lesson.ts';

export const answerBeforeQuestion: LessonWords = {
  title: 'No message gets lost in this chat. Can people still misunderstand it?',
  question:
    'Groups A and C cannot hear each other, but both hear group B. Somebody in A writes in a chat: “Who has the key?” Somebody in B reads it and replies: “Ben has it.” Each message goes directly to everybody who can be reached. What does C see at first?',
  choices: [
    'No reply yet, because it belongs to a question',
    'The reply without the question',
    'The question, and the reply below it',
  ],
  decides:
    'The read in group C during the cut. It found the reply and not the question. After the links were healed, both messages were there.',
  explains:
    'The reply had a direct way from B to C, and the question had none from A to C. All messages arrived in the end, but nothing made them arrive in order. A chat can hold a reply back until the question is there. Then nobody sees an effect before its cause, and this is called causal consistency.',
  hint: 'Let the student at n4 read the screen aloud first, and ask the class what that person must think. Then collect chats in which the order matters, such as “Shall I delete it?” and “Yes”. To keep this order, a chat never has to refuse a message. It only has to wait before it shows some of them.',
  interview: 'What should a chat promise about the order of its messages?',
  answer: 'That nobody sees a reply before the message that it replies to.',
};
