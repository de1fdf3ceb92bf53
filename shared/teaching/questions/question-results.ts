import { keysOf, lookUp } from '#shared/base/table.ts';
import type { Prediction } from '#shared/boards/canvas/prediction.ts';
import { t } from '../messages.ts';
import { explanationOf, isRight, optionAt, optionsOf } from './answers.ts';
import type { AskedQuestion, ClusterGrade } from './asked-question.ts';
import { isRightBy, type JudgedQuestion } from './corrected-key.ts';
import type { DecidingRequest } from './deciding-request.ts';
import type { QuestionPhrases } from './phrase.ts';
import { isGradable, type Question } from './question.ts';
import type { VoteResult } from '../slide.ts';

/** The clusters in which a person has sat. Empty once they are erased. */
export type ClustersOf = (person: string) => readonly string[];

/** What the clusters have said to a question. */
export type Findings = {
  /** In how many clusters each choice came true, or the goal. */
  readonly right: number[];
  /** The number that came out in the first of them; null where none is asked for. */
  readonly found: number | null;
  readonly by: DecidingRequest | null;
  readonly why: string | null;
};

/** A question as screens present it. */
export function describeQuestion({
  question,
  role,
  exercise,
  key,
}: Pick<AskedQuestion, 'question' | 'role' | 'exercise' | 'key'>): {
  text: string;
  kind: 'choice' | 'number' | 'goal';
  choices: string[];
  gradable: boolean;
} {
  const { text, choices, number } = question;
  return {
    text,
    kind: number !== undefined ? 'number' : choices === undefined ? 'goal' : 'choice',
    choices: optionsOf(question).map((option) => option.text),
    gradable:
      (role !== null && role.kind !== 'fork' && role.kind !== 'ballot' && exercise?.rightVotes !== null) ||
      key !== undefined ||
      isGradable(question),
  };
}

export function allGrades({ grades }: AskedQuestion): ClusterGrade[] {
  return keysOf(grades).flatMap((cluster) => lookUp(grades, cluster) ?? []);
}

/** The grade that applies to someone who sat in these clusters. */
export function gradeFor(asked: AskedQuestion, clusters: readonly string[]): ClusterGrade | undefined {
  // Someone who moved when their cluster ended keeps the grades that it had by then.
  const own = clusters.find((cluster) => cluster in asked.grades);
  if (own !== undefined) return asked.grades[own];
  if (asked.question.goal !== undefined) return undefined;
  // Someone who has left or came later has no cluster here, and needs none if all clusters agree.
  const [first, ...others] = allGrades(asked);
  return others.every(({ right }) => right === first?.right) ? first : undefined;
}

/** A person's answer in each round, if they gave one. */
export function answersOf({ votes, untallied }: AskedQuestion, person: string): (number | undefined)[] {
  return votes.map((round, i) => lookUp(round, person) ?? lookUp(untallied?.[i] ?? {}, person));
}

/** A person's latest answer; null if they gave none. */
export function answerOf(asked: AskedQuestion, person: string): number | null {
  return answersOf(asked, person).findLast((answer) => answer !== undefined) ?? null;
}

/** Everybody's answers in all rounds. */
export function allAnswers({ votes, untallied = [] }: AskedQuestion): number[] {
  return [...votes, ...untallied].flatMap((round) => keysOf(round).flatMap((person) => round[person] ?? []));
}

/** Null where nothing has said what is right. */
export function isAnswerRight(
  asked: JudgedQuestion,
  answer: number | null,
  clusters: readonly string[],
): boolean | null {
  if (answer !== null && asked.correctedKey !== undefined) return isRightBy(asked.correctedKey, answer);
  const found = gradeFor(asked, clusters)?.right ?? null;
  if (answer === null || found === null) return null;
  return asked.exercise?.rightVotes?.includes(answer) ?? isRight(asked.question, answer, found);
}

/** What is wrong with an answer to an exercise although its choice is right; null for any other answer. */
export function mistakeIn(
  asked: AskedQuestion,
  answer: number | null,
  clusters: readonly string[],
): string | null {
  const { question, exercise } = asked;
  if (exercise === undefined || answer === null || isAnswerRight(asked, answer, clusters) !== false)
    return null;
  if (optionAt(question, answer) !== gradeFor(asked, clusters)?.right) return null;
  // Releases that stored no mistakes marked details only where students placed moments.
  return lookUp(exercise.mistakes ?? {}, String(answer)) ?? t('moments.unexplained');
}

export function findingsOf(asked: JudgedQuestion, grades: readonly (ClusterGrade | undefined)[]): Findings {
  const { question, role, correctedKey } = asked;
  const decided = grades.flatMap((grade) => {
    return grade === undefined || grade.right === null ? [] : [{ ...grade, right: grade.right }];
  });
  const [first] = decided;
  const keys = correctedKey?.right ?? decided.map(({ right }) => right);
  const places =
    correctedKey === undefined ? keys.map((key) => optionAt(question, key)) : correctedPlacesOf(asked);
  const options = question.goal === undefined ? optionsOf(question).length : 1;
  const authored = first === undefined ? playedText(asked) : explanationOf(question, first.right);
  const explained = authored ?? (first ?? grades[0])?.why ?? null;
  return {
    right: Array.from({ length: options }, (_, i) => places.filter((place) => place === i).length),
    found: question.number === undefined ? null : (first?.right ?? keys[0] ?? null),
    by: first?.by ?? null,
    // A lesson explains itself to everybody.
    why: role !== null && asked.is === 'graded' ? (question.explains ?? null) : withScope(explained, decided),
  };
}

/** The places of the options that the teacher has made right. None without a correction. */
export function correctedPlacesOf({ question, correctedKey }: JudgedQuestion): number[] {
  return [...new Set(correctedKey?.right.map((vote) => optionAt(question, vote)))];
}

/** The facts of a canvas prediction, with the reason that `findingsOf` explains. Null for any other question. */
export function predictionFacts(
  { question: { topic } }: AskedQuestion,
  grades: readonly (ClusterGrade | undefined)[],
): Prediction | null {
  if (topic?.kind === 'what-if') return { premise: topic.premise ?? null, reason: null, whatIf: topic.id };
  if (topic?.kind !== 'canvas') return null;
  return { premise: topic.premise ?? null, reason: explainedGrade(grades)?.reason ?? null };
}

/** The phrases of one of the guide's questions, and of the ruling that `findingsOf` explains. Null for any other. */
export function phrasesOf(
  { question: { phrases } }: AskedQuestion,
  grades: readonly (ClusterGrade | undefined)[],
): QuestionPhrases | null {
  return phrases === undefined ? null : { ...phrases, why: explainedGrade(grades)?.phrases ?? null };
}

function explainedGrade(grades: readonly (ClusterGrade | undefined)[]): ClusterGrade | undefined {
  return grades.find((grade) => (grade?.right ?? null) !== null) ?? grades[0];
}

/** Which options of a fork were played; null for any other question. */
function playedText({ question, fork }: AskedQuestion): string | null {
  const sentences = (fork?.played ?? []).map((option, i) =>
    t(i === 0 ? 'fork.played' : 'fork.alsoShown', { option: answerText(question, option) }),
  );
  return sentences.length === 0 ? null : sentences.join(' ');
}

/** Says before the explanation when the past was graded. */
function withScope(explanation: string | null, grades: readonly ClusterGrade[]): string | null {
  const count = grades.filter(({ isPast }) => isPast).length;
  if (count === 0) return explanation;
  const note =
    count === grades.length ? t('result.onPast') : t('result.partlyOnPast', { count, of: grades.length });
  return explanation === null ? note : `${note} ${explanation}`;
}

/** The answers of each round. Someone who keeps their answer after the discussion need not tap again. */
export function finalVotes([alone = {}, discussed]: AskedQuestion['votes']): AskedQuestion['votes'] {
  return discussed === undefined ? [alone] : [alone, { ...alone, ...discussed }];
}

/** How often each choice was taken, round by round. */
export function countsOf(question: Question, votes: AskedQuestion['votes']): number[][] {
  const options = optionsOf(question);
  return finalVotes(votes).map((round) => {
    const chosen = keysOf(round).map((person) => optionAt(question, round[person] ?? 0));
    return options.map((_, i) => chosen.filter((place) => place === i).length);
  });
}

/** Each round's result. `voters` counts those whose answer could be graded. */
export function voteResults(asked: AskedQuestion, clustersOf: ClustersOf): VoteResult[] {
  const counts = countsOf(asked.question, asked.votes);
  return finalVotes(asked.votes).map((round, i) => {
    const marks = keysOf(round).flatMap((person) => {
      return isAnswerRight(asked, round[person] ?? null, clustersOf(person)) ?? [];
    });
    return { counts: counts[i] ?? [], right: marks.filter(Boolean).length, voters: marks.length };
  });
}

/** An answer as text: the choice, or the number with its unit. */
export function answerText({ choices, number }: Question, answer: number): string {
  return choices?.[answer]?.text ?? `${answer} ${number?.unit ?? ''}`.trim();
}
