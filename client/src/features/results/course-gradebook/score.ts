import type { Gradebook } from '#shared/wire/gradebook.ts';

type ClassStudent = Gradebook['students'][number];

/** What earns a point: a right answer, any answer, or taking part in a round or lesson. */
export type Scoring = { readonly counts: 'right' | 'answered' | 'took-part' };

/** Whether a row earns an item's point. Null if it has nothing that counts. */
type ScoredItem = (row: ClassStudent) => boolean | null;

/** The questions, rounds or lessons that make a full score. */
export function scoredItems(
  { questions, polls = [], parts = [] }: Gradebook,
  { counts }: Scoring,
): ScoredItem[] {
  const graded = [...questions.entries()].filter(([, { isSuperseded }]) => isSuperseded !== true);
  switch (counts) {
    case 'right':
      return graded.map(
        ([position]) =>
          (row) =>
            row.marks[position]?.final ?? null,
      );
    case 'answered':
      return [
        ...graded.map(([position, { number }]) => answerTo(number, position)),
        ...polls.map(({ number }) => answerTo(number, null)),
        ...parts.filter(({ countsAsAnswer }) => countsAsAnswer).map(({ id }) => takingPartIn(id)),
      ];
    case 'took-part':
      return parts.map(({ id }) => takingPartIn(id));
  }
}

/** The share of a full score that one student's rows earn together. `hasConflict`: one is right where another is wrong. */
export function scoreOf(
  gradebook: Gradebook,
  rows: readonly ClassStudent[],
  scoring: Scoring,
): { readonly share: number; readonly hasConflict: boolean } {
  const results = scoredItems(gradebook, scoring).map((earnsPoint) => rows.map(earnsPoint));
  const earned = results.filter((result) => result.includes(true));
  return {
    share: earned.length / Math.max(1, results.length),
    hasConflict: earned.some((result) => result.includes(false)),
  };
}

/** `position`: in each student's `marks`; null for an ungraded poll. */
function answerTo(number: number, position: number | null): ScoredItem {
  return ({ marks, unmarked = [] }) => (marks[position ?? -1] || unmarked.includes(number) ? true : null);
}

function takingPartIn(part: string): ScoredItem {
  return ({ tookPart = [] }) => (tookPart.includes(part) ? true : null);
}
