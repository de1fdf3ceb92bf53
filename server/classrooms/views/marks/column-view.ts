import { inScope } from '#shared/text/scope.ts';
import type { MarksColumn } from '#shared/wire/marks.ts';
import { partOfQuestion, sourceTitleOf } from '../../state/class-parts.ts';
import { needsRehearsal, rightAnswersOf } from '../../state/marks/answer-key.ts';
import { resultIn, type Result } from '../../state/marks/cells.ts';
import type { Attempt } from '../../state/marks/columns.ts';
import { isPrediction } from '../../state/marks/point-rule.ts';
import { QuestionAnswers } from '../../state/marks/question-answers.ts';
import { choicesOf } from './answer-texts.ts';
import type { FilledColumn, MarkSources } from './marks-table.ts';

/** The title under which a question's marks are kept; null outside lessons. */
export function lessonTitleOf({ asked }: Attempt, { history }: MarkSources): string | null {
  const lesson = history.lessonOf(asked.role?.act);
  return lesson && sourceTitleOf(lesson);
}

/** The answers that were given to this column's own question, without those that it carries. */
export function ownResultsOf(column: FilledColumn): Result[] {
  const results =
    column.carries.length === 0
      ? column.results
      : column.answering.map((records) => resultIn(column, records));
  return results.filter((result) => result !== null);
}

/** A column's heading, and all that its panel shows. */
export function columnView(column: FilledColumn, stored: MarkSources): MarksColumn {
  const { number, meeting, part, asked, isCounted, exclusion, repeatedBy, vote, pointFor, correction } =
    column;
  const { number: rule } = asked.question;
  const { history } = stored;
  const canRehearse = needsRehearsal(asked) && history.positionOf(asked.role?.act ?? 0) !== null;
  const keyChange = keyChangeOf(column, stored);
  return {
    number,
    meeting,
    kind: kindOf(column, stored),
    part,
    lesson: lessonTitleOf(column, stored),
    text: asked.practice?.statement ?? history.sourceTextOf(asked),
    isCounted,
    exclusion,
    ...(repeatedBy !== null && { repeatedBy }),
    needsKey: !column.hasKey && !canRehearse,
    ...(canRehearse && { canRehearse }),
    hasKeyPerCluster: rightAnswersOf(asked).length > 1,
    hasSecondVote: asked.votes.length > 1,
    vote,
    pointFor,
    ...(isPrediction(asked) && { isPrediction: true }),
    ...(rule && {
      span: {
        min: rule.min,
        max: rule.max,
        unit: rule.unit ?? '',
        keys: rightAnswersOf(asked),
        within: rule.within,
      },
    }),
    choices: inScope(history.textScopeOf(asked.role?.act), () => choicesOf(column, ownResultsOf(column))),
    ...(Object.keys(correction).length > 0 && { correction }),
    ...(keyChange !== null && { keyChange }),
  };
}

function kindOf({ asked }: Attempt, { history }: MarkSources): MarksColumn['kind'] {
  if (asked.question.goal !== undefined) return 'goal';
  if (asked.practice !== undefined) return 'case';
  const { kind } = partOfQuestion(asked, history.all);
  return kind === 'polls' ? 'own' : kind;
}

/** Null unless the teacher has replaced a key. */
function keyChangeOf(column: FilledColumn, stored: MarkSources): MarksColumn['keyChange'] | null {
  const { number, asked, correction, answers, answering, vote } = column;
  if (correction.right === undefined || rightAnswersOf(asked).length === 0) return null;
  const uncorrected = new QuestionAnswers(stored, number, asked);
  const change = { gained: 0, lost: 0 };
  for (const records of answering) {
    const [wasRight, isRight] = [uncorrected, answers].map(
      (judged) => judged.of(records)?.[vote].isRight === true,
    );
    if (isRight !== wasRight) change[isRight === true ? 'gained' : 'lost']++;
  }
  return change;
}
