import { isSameAnswer, keyOf, type PracticeCase } from '#shared/practice/cases.ts';
import type { Answer } from '#shared/practice/skill.ts';
import { SKILLS } from '#shared/practice/skills.ts';

const ANSWERS_MAX = 8;

/**
 * A case's key among wrong sets, for a question in which one whole set is chosen. They are the answers of its
 * misconceptions, and every combination of those mistakes. With single mistakes alone, the key would be the set that
 * has most in common with the others.
 */
export function wholeAnswersOf(practiceCase: PracticeCase): Answer[] {
  const skill = SKILLS[practiceCase.skill];
  const [items, key] = [skill.items(practiceCase.case), keyOf(practiceCase)];
  const toggled = (answer: Answer, changes: Answer): Answer =>
    items.filter((item) => answer.includes(item) !== changes.includes(item));
  const mistakes = [
    ...skill.misconceptions.map((misconception) => toggled(key, misconception.answer(practiceCase.case))),
    ...items.map((item) => [item]),
  ];
  let answers = [toggled(key, [])];
  for (const mistake of mistakes) {
    const isNew = !answers.some((answer) => isSameAnswer(answer, toggled(key, mistake)));
    if (isNew && answers.length < ANSWERS_MAX)
      answers = [...answers, ...answers.map((answer) => toggled(answer, mistake))];
  }
  const mayBeEmpty = skill.pose(practiceCase.case).none !== undefined;
  // Sets with earlier items come first, so a set's place says nothing about the key.
  const rankOf = (answer: Answer): number =>
    items.reduce((rank: number, item) => 2 * rank + Number(answer.includes(item)), 0);
  return answers.filter(({ length }) => length > 0 || mayBeEmpty).sort((a, b) => rankOf(b) - rankOf(a));
}
