import type { ClassOverview } from '#shared/wire/class-overview.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { Roster } from '../../state/roster.ts';
import type { StoredClassroom } from '../../state/stored-classroom.ts';
import { combinedRow, type Row } from '../marks/combine-rows.ts';
import { coverageOf } from '../marks/gradebook-scope.ts';
import { markedColumns, rowOf, type Column } from '../marks/gradebook.ts';
import type { ActTimes } from '../marks/occasions.ts';
import { pastQuestions } from '../past-questions.ts';
import { unsafeDesignsOf } from './follow-ups.ts';
import { heldMeetings } from './held-meetings.ts';
import { goalScoreOf, mostMissed, scoreOf } from './question-scores.ts';

type OverviewOptions = {
  readonly actTimes: ActTimes;
  /** Lets running classes have a turn. */
  readonly pause: () => Promise<void>;
};

/** A few milliseconds of work. */
const ROWS_PER_SLICE = 100;

/** What a class got wrong, and what each meeting held. A student counts once, even with two rows in the gradebook. */
export async function overviewOf(
  stored: StoredClassroom,
  { actTimes, pause }: OverviewOptions,
): Promise<Omit<ClassOverview, 'isReplayPublic'>> {
  const { roster } = stored;
  const coverage = coverageOf(stored, {}, actTimes);
  await pause();
  const columns = markedColumns(coverage.questions, roster);
  const asked = pastQuestions(stored, { is: 'anybody' });
  const rows = await rowsInSlices(roster, columns, pause);
  // A student may have joined during a pause.
  const students = roster.people
    .map((records) => records.flatMap((person) => rows.get(person) ?? []))
    .filter((own) => own.length > 0)
    .map(combinedRow);
  const filled = columns.map((column, i) => ({
    ...column,
    marks: students.flatMap(({ marks }) => marks[i] ?? []),
  }));
  const unsafeDesigns = unsafeDesignsOf(stored);
  return {
    missed: mostMissed(filled, asked, stored.history),
    ...(unsafeDesigns !== null && { unsafeDesigns }),
    scores: filled.map((column) =>
      column.asked.question.goal === undefined ? scoreOf(column) : goalScoreOf(column, roster),
    ),
    meetings: heldMeetings(stored, coverage, actTimes),
  };
}

/** One row for each time that somebody joined. */
async function rowsInSlices(
  roster: Roster,
  columns: readonly Column[],
  pause: OverviewOptions['pause'],
): Promise<Map<PersonId, Row>> {
  const rows = new Map<PersonId, Row>();
  for (const person of roster.withFormer) {
    if (rows.size % ROWS_PER_SLICE === 0) await pause();
    rows.set(person, rowOf(person, columns, roster));
  }
  await pause();
  return rows;
}
