/* What the question on the screens says about its mark. */
import { groupBy } from '#shared/base/group-by.ts';
import type { JudgedQuestion } from '#shared/teaching/questions/corrected-key.ts';
import { describeQuestion } from '#shared/teaching/questions/question-results.ts';
import type { LiveMark } from '#shared/wire/question.ts';
import type { PointRule } from '#shared/wire/points.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import { correctedKeyOf, countedVoteOf, keptRecordOf, type Marking } from '../state/marks/marking.ts';
import { pointForOf } from '../state/marks/point-rule.ts';
import { QuestionAnswers } from '../state/marks/question-answers.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';

export type ShownQuestion = { readonly index: number; readonly asked: JudgedQuestion };
export type LiveMarkSources = Pick<StoredClassroom, 'roster' | 'meetings' | 'marking'>;

/** What earns a question's point, provided that the class gets to see its answer. Null if no answer earns one. */
export function pointRuleOf(marking: Marking, { index, asked }: ShownQuestion): PointRule | null {
  const { question, repeats } = asked;
  if (question.goal !== undefined) return null;
  const isPractice = repeats !== undefined || question.topic?.kind === 'what-if';
  const countsByDefault = !isPractice && (marking.counts === 'any' || describeQuestion(asked).gradable);
  if (!(marking.questions[index + 1]?.isCounted ?? countsByDefault)) return null;
  return pointForOf(marking, index + 1, asked);
}

/** Judges the answer that counts, for any student. There is none to judge until the question is graded. */
export function liveMarksOf(
  stored: LiveMarkSources,
  { index, asked }: ShownQuestion,
): (person: PersonId) => LiveMark | null {
  if (asked.is !== 'graded') return () => null;
  const marking = stored.marking.current;
  const answers = new QuestionAnswers(stored, index + 1, asked, correctedKeyOf(marking.questions[index + 1]));
  const vote = countedVoteOf(marking, index + 1);
  const isSeparated = (record: PersonId): boolean => marking.rows[record] === record;
  const combined = groupBy(Object.keys(marking.rows), (record) => keptRecordOf(marking, record));
  return (person) => {
    // The table's own rows are regrouped whenever somebody joins, which costs too much for every update of a phone.
    const devices = isSeparated(person)
      ? [person]
      : stored.roster.recordsOf(person).filter((record) => !isSeparated(record));
    const kept = devices.map((record) => keptRecordOf(marking, record));
    const records = [...devices, ...kept, ...kept.flatMap((record) => combined.get(record) ?? [])];
    const counted = answers.of(records)?.[vote];
    if (counted === undefined || counted.isRight === null) return null;
    if (answers.of([person])?.[vote] !== counted) return 'other-device';
    return counted.isRight ? 'right' : 'wrong';
  };
}
