import { isSameAnswer, keyOf, type PracticeCase } from '#shared/practice/cases.ts';
import { explainKey } from '#shared/practice/feedback.ts';
import type { Figure } from '#shared/practice/figure.ts';
import { skillTitle } from '#shared/practice/skill-ids.ts';
import type { Answer, Item } from '#shared/practice/skill.ts';
import { SKILLS } from '#shared/practice/skills.ts';
import { valueName } from '#shared/practice/values.ts';
import { formatList, joinSentences } from '#shared/text/lists.ts';
import type { MessagePart } from '#shared/text/message-types.ts';
import type { Exam } from './draw-exam.ts';
import { tableOf, type FigureTable } from './figure-table.ts';
import { t } from './messages.ts';
import { wholeAnswersOf } from './whole-answers.ts';

export type ExamChoice = {
  readonly label: string;
  readonly isRight: boolean;
  /** In a set, ticking it earns or costs one point divided by this number. */
  readonly sharedBy: number;
};

/** A case in words, as the sheet, the key and the question banks all give it. */
export type ExamQuestion = {
  /** Names the skill and the level. */
  readonly group: string;
  readonly rule: readonly MessagePart[];
  readonly figure: Figure;
  readonly table: FigureTable | null;
  readonly text: string;
  readonly instruction: string;
  readonly form: 'set' | 'one' | 'number';
  /** Empty if the answer is a number. Otherwise at least one is right, and at least one is wrong. */
  readonly choices: readonly ExamChoice[];
  /** The label of the last choice, if that is "none of them". */
  readonly none: string | null;
  /** The right choices, or the number. */
  readonly answer: string;
  readonly reasons: readonly string[];
};

/** In the current language. */
export function wordQuestion(practiceCase: PracticeCase): ExamQuestion {
  const { skill: id, level, case: given } = practiceCase;
  const skill = SKILLS[id];
  const { rule, ruleWithoutPicture = rule, goal, text, figure, none, hintWithoutPicture } = skill.pose(given);
  const [items, key] = [skill.items(given), keyOf(practiceCase)];
  const form = items.every((item) => typeof item === 'number') ? 'number' : skill.form;
  const choices = choicesOf(items, key, none, (item) => itemLabel(practiceCase, item));
  return {
    group: t('group', { skill: skillTitle(id), level }),
    rule: ruleWithoutPicture,
    figure,
    table: tableOf(figure),
    text: joinSentences(goal, text),
    instruction: joinSentences(t(`instruction.${form}`), hintWithoutPicture),
    form,
    choices: form === 'number' ? [] : choices,
    none: none ?? null,
    answer: answerLabel(practiceCase, key),
    reasons: explainKey(practiceCase),
  };
}

/** Like `wordQuestion`, but a set is asked for as one choice among whole sets, so that nobody can tick everything. */
export function wordAsSingleChoice(practiceCase: PracticeCase): ExamQuestion {
  const question = wordQuestion(practiceCase);
  if (question.form !== 'set') return question;
  const key = keyOf(practiceCase);
  const choices = wholeAnswersOf(practiceCase).map((answer) => ({
    label: answerLabel(practiceCase, answer),
    isRight: isSameAnswer(answer, key),
    sharedBy: 1,
  }));
  const { hintWithoutPicture } = SKILLS[practiceCase.skill].pose(practiceCase.case);
  const instruction = joinSentences(t('instruction.wholeSet'), hintWithoutPicture);
  return { ...question, instruction, form: 'one', choices, none: null };
}

function itemLabel({ skill, case: given }: PracticeCase, item: Item): string {
  return SKILLS[skill].itemLabel?.(given, item) ?? valueName(String(item));
}

function answerLabel(practiceCase: PracticeCase, answer: Answer): string {
  const { skill: id, case: given } = practiceCase;
  const skill = SKILLS[id];
  const special = answer.length === 0 ? skill.pose(given).none : skill.answerLabel?.(given, answer);
  const chosen = skill.items(given).filter((item) => answer.includes(item));
  return (
    special ??
    formatList(
      chosen.map((item) => itemLabel(practiceCase, item)),
      'commas',
    )
  );
}

/**
 * The right choices share the point, and the wrong ones share a penalty of one point. A wrong "none" has that penalty
 * to itself. So ticking every item earns nothing, with or without "none".
 */
function choicesOf(
  items: readonly Item[],
  key: Answer,
  none: string | undefined,
  labelOf: (item: Item) => string,
): ExamChoice[] {
  const itemChoices = items.map((item) => {
    const isRight = key.includes(item);
    const sharedBy = isRight ? key.length : items.length - key.length;
    return { label: labelOf(item), isRight, sharedBy };
  });
  if (none === undefined) return itemChoices;
  return [...itemChoices, { label: none, isRight: key.length === 0, sharedBy: 1 }];
}

export function titleOf({ request }: Exam): string {
  return request.title === '' ? t('defaultTitle') : request.title;
}

/** Moodle merges the banks that have one title, so the default title has the exam's code. */
export function bankTitleOf(exam: Exam): string {
  return exam.request.title === '' ? `${titleOf(exam)} ${exam.code}` : exam.request.title;
}

/** What a teacher needs, besides the skills, to draw the same exam again. Students must not see it. */
export function originOf({ request: { count, level, seed } }: Exam, generator: string): string {
  return t('origin', { count, level: level ?? t('allLevels'), seed, generator });
}
