import type { PracticeCase } from '#shared/practice/cases.ts';
import { SKILLS } from '#shared/practice/skills.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { tableOf } from './figure-table.ts';

/** A whole case as plain text in the current language, with a line for each row of its figure. */
export function statementOf({ skill, case: given }: PracticeCase): string {
  const { rule, ruleWithoutPicture = rule, goal = null, text, figure } = SKILLS[skill].pose(given);
  const table = tableOf(figure);
  const rows = table === null ? [] : [table.headings, ...table.rows];
  return [
    joinSentences(ruleWithoutPicture.map((part) => part.text).join(''), table?.note ?? null),
    ...rows.map((cells) => cells.join(' · ')),
    joinSentences(goal, text),
  ].join('\n');
}
