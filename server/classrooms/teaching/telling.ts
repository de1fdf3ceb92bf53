import { explanationOf, optionAt, optionsOf } from '../../../shared/teaching/answers.ts';
import { isGradable, type Question } from '../../../shared/teaching/question.ts';
import type { Deciding } from '../../../shared/wire/question.ts';
import type { Asked, ClusterGrade } from '../state/asked.ts';

/** What somebody may choose, as phones and walls are told it. */
export function tellQuestion(question: Question) {
  const { text, choices, number } = question;
  return {
    text,
    kind:
      number !== undefined
        ? ('number' as const)
        : choices === undefined
          ? ('goal' as const)
          : ('choice' as const),
    choices: optionsOf(question).map((option) => option.text),
    gradable: isGradable(question),
  };
}

/** What the runs have said. */
export type Findings = {
  /** In how many clusters each choice came true, or the goal. */
  readonly right: number[];
  /** The number that came out in the first of them; null where none is asked for. */
  readonly found: number | null;
  readonly by: Deciding | null;
  readonly why: string | null;
};

/** What these clusters have said to a question. */
export function findingsOf(question: Question, grades: readonly (ClusterGrade | undefined)[]): Findings {
  const decided = grades.flatMap((grade) => {
    return grade === undefined || grade.right === null ? [] : [{ ...grade, right: grade.right }];
  });
  const [first] = decided;
  const places = decided.map(({ right }) => optionAt(question, right));
  const options = question.goal === undefined ? optionsOf(question).length : 1;
  return {
    right: Array.from({ length: options }, (_, i) => places.filter((place) => place === i).length),
    found: question.number === undefined ? null : (first?.right ?? null),
    by: first?.by ?? null,
    why: first === undefined ? null : explanationOf(question, first.right),
  };
}

/** The answers of every vote. Whoever keeps their answer after talking to neighbours need not press again. */
export function standingVotes({ votes: [alone = {}, talked] }: Asked): Asked['votes'] {
  return talked === undefined ? [alone] : [alone, { ...alone, ...talked }];
}

/** How often each choice was taken, vote by vote. */
export function countsOf(asked: Asked): number[][] {
  const { question } = asked;
  const options = optionsOf(question);
  return standingVotes(asked).map((vote) => {
    const chosen = Object.values(vote).map((answer) => optionAt(question, answer));
    return options.map((_, i) => chosen.filter((place) => place === i).length);
  });
}
