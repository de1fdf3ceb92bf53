// What a student earns without reading the question. PRINT_MARKS=1 prints the averages.

import { describe, expect, test } from 'vitest';
import { moodleXml } from '#shared/exam/formats/moodle.ts';
import { qtiXml } from '#shared/exam/formats/qti.ts';
import { SKILL_IDS } from '#shared/practice/skill-ids.ts';
import { SKILLS } from '#shared/practice/skills.ts';
import { importIntoCanvas, importIntoMoodle, type ImportedQuestion } from './course-sites.ts';
import { examOf } from './support.ts';

const QUESTIONS = 80;
const mean = (numbers: readonly number[]) => numbers.reduce((sum, number) => sum + number) / numbers.length;

/** The answers among which each strategy picks at random. `items` are the choices apart from "none of them". */
function strategiesFor(
  form: string,
  items: string[],
  choices: readonly string[],
): Record<string, string[][]> {
  const single = {
    first: [[items[0]]],
    last: [[choices.at(-1)]],
    'any one': choices.map((choice) => [choice]),
  };
  if (form === 'one') return single;
  const everySubset = choices.reduce((sets, choice) => sets.flatMap((set) => [set, [...set, choice]]), [[]]);
  return { 'all choices': [[...choices]], 'all items': [items], ...single, 'coin flips': everySubset };
}

/** In Canvas, only one choice can be ticked. A choice is typical if it has much in common with the others. */
function singleChoiceStrategies(choices: readonly string[]): Record<string, string[][]> {
  const partsOf = (choice: string) => new Set(choice.split(', '));
  const best = (score: (choice: string) => number) =>
    choices.filter((choice) => score(choice) === Math.max(...choices.map(score))).map((choice) => [choice]);
  return {
    first: [[choices[0]]],
    last: [[choices.at(-1)]],
    'any one': choices.map((choice) => [choice]),
    'most items': best((choice) => partsOf(choice).size),
    'fewest items': best((choice) => -partsOf(choice).size),
    'most typical': best(
      (choice) => -mean(choices.map((other) => partsOf(choice).symmetricDifference(partsOf(other)).size)),
    ),
  };
}

describe.each(SKILL_IDS)('%s', (skill) => {
  const exam = examOf({ skills: [skill], count: QUESTIONS, seed: '14' });
  const { form } = SKILLS[skill];

  /** For each strategy, its expected mark in each question. */
  function marksOf(
    site: 'Moodle' | 'Canvas',
    questions: readonly ImportedQuestion[],
  ): Record<string, number[]> {
    const marks: Record<string, number[]> = {};
    for (const [index, { choices, mark }] of questions.entries()) {
      const given = exam.versions[0][index].case;
      const items = SKILLS[skill]
        .items(given)
        .map((item) => SKILLS[skill].itemLabel?.(given, item) ?? String(item));
      const offered = choices.length > 0 ? choices : items;
      const strategies =
        site === 'Canvas' ? singleChoiceStrategies(offered) : strategiesFor(form, items, offered);
      for (const [name, answers] of Object.entries(strategies))
        (marks[name] ??= []).push(mean(answers.map((answer) => mark(answer))));
    }
    if (process.env.PRINT_MARKS === '1') {
      const percent = (share: number) => `${Math.round(share * 100)}%`;
      const cells = Object.entries(marks).map(
        ([name, all]) => `${name} ${percent(mean(all))} (max ${percent(Math.max(...all))})`,
      );
      process.stdout.write(`${skill}, ${site}: ${cells.join(', ')}\n`);
    }
    return marks;
  }

  test('in Moodle, ticking everything earns nothing, and no strategy earns half the marks', () => {
    const marks = marksOf('Moodle', importIntoMoodle(moodleXml(exam)).questions);
    if (form === 'set') expect(Math.max(...marks['all choices'], ...marks['all items'])).toBeCloseTo(0, 5);
    for (const [name, all] of Object.entries(marks)) expect(mean(all), name).toBeLessThan(0.5);
  });

  test('in Canvas, nobody can tick everything, and no strategy earns a third of the marks', () => {
    const { questions } = importIntoCanvas(qtiXml(exam));
    const marks = marksOf('Canvas', questions);
    expect(questions.map(({ type }) => type)).not.toContain('multiple_answers_question');
    for (const [name, all] of Object.entries(marks)) expect(mean(all), name).toBeLessThan(1 / 3);
  });
});
