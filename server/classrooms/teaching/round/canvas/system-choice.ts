import type { Use } from '#shared/boards/canvas/votes.ts';
import type { Question } from '#shared/teaching/questions/question.ts';

/** In the order of the ready set-ups. Stored votes depend on it. */
const CHOICES = ['Wait for a majority', 'Last write wins', 'Keep both versions'];

const QUESTIONS: Readonly<Record<Use, string>> = {
  seats: 'Which system would you use to sell concert seats?',
  drawing: 'Which system would you use for a shared drawing?',
};

/** A closing vote as it is stored. Its English text is for exports; pages word the topic. */
export function systemChoiceQuestion(about: Use, picture: number): Question {
  return {
    text: QUESTIONS[about],
    choices: CHOICES.map((text) => ({ text })),
    topic: { kind: 'canvas-vote', picture, about },
  };
}
