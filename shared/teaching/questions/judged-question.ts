import { keysOf } from '#shared/base/table.ts';
import { optionAt } from './answers.ts';
import type { AskedQuestion, ClusterGrade } from './asked-question.ts';
import type { CorrectedKey, JudgedQuestion } from './corrected-key.ts';
import { barsOf } from './number-bars.ts';
import { allGrades } from './question-results.ts';

/**
 * The question from which every chart, headline and verdict of a result is made. Its bars show what others have
 * answered, so students must not get it before the reveal. `earlier`: the question that it asks again.
 */
export function judgedQuestion(
  asked: AskedQuestion,
  key?: CorrectedKey,
  earlier?: AskedQuestion,
): JudgedQuestion {
  const judged = key === undefined ? asked : withKey(asked, key);
  const { question } = judged;
  if (question.number === undefined) return judged;
  // A question that is asked again shares its chart with the first vote on the earlier one.
  const rounds = [...asked.votes, ...(earlier?.votes.slice(0, 1) ?? [])];
  const answers = rounds.flatMap((round) => keysOf(round).flatMap((person) => round[person] ?? []));
  const keys = key?.right ?? [...new Set(allGrades(asked).flatMap(({ right }) => right ?? []))];
  return { ...judged, question: { ...question, bars: barsOf(question.number, answers, keys) } };
}

/** What the run did stays. The question's explanation argues for its old key, and is left out unless that is still right. */
function withKey(asked: AskedQuestion, correctedKey: CorrectedKey): JudgedQuestion {
  const { explains, ...question } = asked.question;
  const { number } = question;
  const keys = correctedKey.right.map((vote) => (number === undefined ? optionAt(question, vote) : vote));
  const oldKeys = allGrades(asked).flatMap(({ right }) => right ?? []);
  const isExplained = oldKeys.length > 0 && oldKeys.every((old) => keys.includes(old));
  const corrected = (grade: ClusterGrade): ClusterGrade =>
    grade.right !== null && keys.includes(grade.right) ? grade : { ...grade, right: keys[0] ?? null };
  // A lesson's headline and reasons are shown only for the answer that it expects.
  const expected = question.expected ?? oldKeys[0];
  return {
    ...asked,
    correctedKey,
    grades: Object.fromEntries(
      keysOf(asked.grades).map((id) => [id, corrected(asked.grades[id] as ClusterGrade)]),
    ),
    question: {
      ...question,
      ...(number && { number: { ...number, within: correctedKey.within ?? 0 } }),
      ...(expected !== undefined && { expected }),
      ...(isExplained && explains !== undefined && { explains }),
    },
  };
}
