import type { Gradebook } from '../../../../../shared/wire/gradebook.ts';

type ClassStudent = Gradebook['students'][number];

export type Scoring = {
  /** A lesson's title, or null for the whole class. */
  readonly lesson: string | null;
  readonly counts: 'right' | 'answered';
};

/** `position`: in each student's `marks`; null for an ungraded poll. */
type CountedQuestion = { readonly number: number; readonly position: number | null };

export function countedQuestions(
  { questions, polls = [] }: Gradebook,
  { lesson, counts }: Scoring,
): CountedQuestion[] {
  const graded = questions.flatMap((question, position) =>
    question.isSuperseded !== true && (lesson === null || question.lesson === lesson)
      ? [{ number: question.number, position }]
      : [],
  );
  const ungraded = counts === 'answered' && lesson === null ? polls : [];
  return [...graded, ...ungraded.map(({ number }) => ({ number, position: null }))];
}

/** The share of a full score that one student's rows earn together. `hasConflict`: one is right where another is wrong. */
export function scoreOf(
  gradebook: Gradebook,
  rows: readonly ClassStudent[],
  scoring: Scoring,
): { readonly share: number; readonly hasConflict: boolean } {
  const results = countedQuestions(gradebook, scoring).map((question) =>
    rows.map((row) => earnsPoint(row, question, scoring)),
  );
  const earned = results.filter((result) => result.includes(true));
  return {
    share: earned.length / Math.max(1, results.length),
    hasConflict: earned.some((result) => result.includes(false)),
  };
}

/** Null if the row has no answer that counts. */
function earnsPoint(
  { marks, unmarked = [] }: ClassStudent,
  { number, position }: CountedQuestion,
  { counts }: Scoring,
): boolean | null {
  const isRight = marks[position ?? -1]?.final ?? null;
  if (counts === 'right') return isRight;
  return isRight !== null || unmarked.includes(number) ? true : null;
}
