// Moodle XML, as `question/format/xml/format.php` in Moodle's source reads it.

import { generatorVersion, type Exam } from '../draw-exam.ts';
import { bankTitleOf, originOf, type ExamChoice, type ExamQuestion } from '../wording.ts';
import { groupsOf } from './bank.ts';
import { cdata, element, lines, xmlDocument, type Attributes, type Markup } from './markup.ts';
import { feedbackHtml, questionHtml } from './question-html.ts';

/** Moodle refuses a percentage that is not on its list. That has 100/n for n up to 10, with five decimals. */
const PERCENT_DECIMALS = 5;

/** In the current language. */
export function moodleXml(exam: Exam): string {
  const entries = groupsOf(exam).flatMap(({ name, questions }) => [
    category([bankTitleOf(exam), name], originOf(exam, generatorVersion())),
    ...questions.map((question) => entry(question, question.name)),
  ]);
  return xmlDocument(element('quiz', {}, lines(entries)));
}

function category(path: readonly string[], description: string): Markup {
  // A slash inside a name is doubled, and a space keeps it apart from the slash between two names.
  const names = path.map((name) => name.replaceAll('/', '//').replace(/^\//, ' /').replace(/\/$/, '/ '));
  return element(
    'question',
    { type: 'category' },
    textField('category', {}, ['$course$', 'top', ...names].join('/')),
    textField('info', { format: 'plain_text' }, description),
  );
}

function entry(question: ExamQuestion, name: string): Markup {
  const isNumerical = question.form === 'number';
  return element(
    'question',
    { type: isNumerical ? 'numerical' : 'multichoice' },
    lines([
      textField('name', {}, name),
      textField('questiontext', { format: 'html' }, questionHtml(question)),
      textField('generalfeedback', { format: 'html' }, feedbackHtml(question)),
      element('defaultgrade', {}, '1'),
      ...(isNumerical ? [numberField(question)] : choiceFields(question)),
    ]),
  );
}

function numberField({ answer }: ExamQuestion): Markup {
  return element('answer', { fraction: 100 }, element('text', {}, answer), element('tolerance', {}, '0'));
}

function choiceFields({ form, choices }: ExamQuestion): Markup[] {
  const percentOf = ({ isRight, sharedBy }: ExamChoice): number => {
    if (form === 'one') return isRight ? 100 : 0;
    return Number(((isRight ? 100 : -100) / sharedBy).toFixed(PERCENT_DECIMALS));
  };
  return [
    element('single', {}, String(form === 'one')),
    element('shuffleanswers', {}, 'false'),
    element('answernumbering', {}, 'none'),
    // The question has its own instruction.
    element('showstandardinstruction', {}, '0'),
    ...choices.map((choice) =>
      textField('answer', { fraction: percentOf(choice), format: 'plain_text' }, choice.label),
    ),
  ];
}

/** Outside CDATA, Moodle's parser drops a space between an entity and a Chinese character. */
function textField(name: string, attributes: Attributes, text: string): Markup {
  return element(name, attributes, element('text', {}, cdata(text)));
}
