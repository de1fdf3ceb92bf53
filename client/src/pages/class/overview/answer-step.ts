import type { Section, StoryStep } from '#client/src/features/story/step.ts';

/** The place in the player where a section shows the answer to the question with this number. */
export function answerStepOf({ id, steps }: Section, number: number): string {
  const showsAnswer = ({ questions = [], figure }: StoryStep): boolean =>
    (figure?.kind === 'votes' && figure.showsAnswer && figure.question.number === number) ||
    questions.some((question) => question.number === number);
  const key = steps.find(showsAnswer)?.key;
  return key === undefined ? id : `${id}/${key}`;
}
