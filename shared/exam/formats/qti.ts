// QTI 1.2 in the form that Canvas exports (`lib/cc/qti` in its source), because its importer matches those patterns.

import { strToU8, zipSync } from 'fflate';
import { digest } from '#shared/base/digest.ts';
import type { Exam } from '../draw-exam.ts';
import { bankTitleOf, wordAsSingleChoice, type ExamQuestion } from '../wording.ts';
import { groupsOf, type QuestionGroup } from './bank.ts';
import { element, lines, xmlDocument, type Markup } from './markup.ts';
import { feedbackHtml, questionHtml } from './question-html.ts';

/** By default, Canvas shows students the answers and the feedback as soon as they submit. */
const QUIZ_SETTINGS = [
  ['quiz_type', 'assignment'],
  ['hide_results', 'always'],
  ['show_correct_answers', 'false'],
  ['allowed_attempts', '1'],
] as const;

const RESPONSE = 'response1';
/** Canvas takes the kind of a feedback from its identifier. */
const FEEDBACK = 'general_fb';
const QUIZ_FILE = 'quiz.xml';
/** A ZIP file needs a date, and a fixed one makes equal exams equal files. */
const ZIP_DATE = '2000-01-01T12:00';

/** One quiz, which draws one question from each group. In the current language. */
export function qtiXml(exam: Exam): string {
  return quizOf(exam).xml;
}

function quizOf(exam: Exam): { readonly ident: string; readonly xml: string } {
  // In Canvas's question with several answers, ticking everything earns most of the point if most choices are right.
  const [title, groups] = [bankTitleOf(exam), groupsOf(exam, wordAsSingleChoice)];
  // Canvas overwrites what it has imported under the same identifier, so another quiz needs other ones.
  const ident = `quiz_${digest([title, groups])}`;
  const sections = groups.map((group, index) => section(group, `${ident}_${index + 1}`));
  const xml = xmlDocument(
    element(
      'questestinterop',
      { xmlns: 'http://www.imsglobal.org/xsd/ims_qtiasiv1p2' },
      element('assessment', { ident, title }, element('section', { ident: 'root_section' }, lines(sections))),
    ),
  );
  return { ident, xml };
}

/** The ZIP file that Canvas imports. */
export function qtiPackage(exam: Exam): Uint8Array<ArrayBuffer> {
  const { ident, xml } = quizOf(exam);
  // Canvas looks for a quiz's settings only in the folder that is named after it.
  const settingsFile = `${ident}/assessment_meta.xml`;
  const settings = element(
    'quiz',
    { identifier: ident, xmlns: 'http://canvas.instructure.com/xsd/cccv1p0' },
    lines(QUIZ_SETTINGS.map(([name, value]) => element(name, {}, value))),
  );
  const resources = [
    element(
      'resource',
      { identifier: 'quiz', type: 'imsqti_xmlv1p2', href: QUIZ_FILE },
      element('file', { href: QUIZ_FILE }),
      element('dependency', { identifierref: 'settings' }),
    ),
    element(
      'resource',
      {
        identifier: 'settings',
        type: 'associatedcontent/imscc_xmlv1p1/learning-application-resource',
        href: settingsFile,
      },
      element('file', { href: settingsFile }),
    ),
  ];
  const manifest = element(
    'manifest',
    { identifier: 'manifest', xmlns: 'http://www.imsglobal.org/xsd/imscp_v1p1' },
    element('organizations', {}),
    element('resources', {}, ...resources),
  );
  const files = {
    'imsmanifest.xml': strToU8(xmlDocument(manifest)),
    [QUIZ_FILE]: strToU8(xml),
    [settingsFile]: strToU8(xmlDocument(settings)),
  };
  return new Uint8Array(zipSync(files, { mtime: ZIP_DATE }));
}

function section({ name, questions }: QuestionGroup, ident: string): Markup {
  const selection = element(
    'selection',
    {},
    element('selection_number', {}, '1'),
    element('selection_extension', {}, element('points_per_item', {}, '1')),
  );
  const items = questions.map((question, index) => item(question, question.name, `${ident}_${index + 1}`));
  return element(
    'section',
    { ident, title: name },
    element('selection_ordering', {}, selection),
    lines(items),
  );
}

function item(question: ExamQuestion, title: string, ident: string): Markup {
  const metadata = element(
    'qtimetadata',
    {},
    metadataField(
      'question_type',
      question.form === 'number' ? 'numerical_question' : 'multiple_choice_question',
    ),
    metadataField('points_possible', '1'),
  );
  const feedback = element('flow_mat', {}, material('text/html', feedbackHtml(question)));
  return element(
    'item',
    { ident, title },
    lines([
      element('itemmetadata', {}, metadata),
      element('presentation', {}, material('text/html', questionHtml(question)), response(question)),
      marking(question),
      element('itemfeedback', { ident: FEEDBACK }, feedback),
    ]),
  );
}

function response({ form, choices }: ExamQuestion): Markup {
  const attributes = { ident: RESPONSE, rcardinality: 'Single' };
  if (form === 'number') {
    const blank = element(
      'render_fib',
      { fibtype: 'Decimal' },
      element('response_label', { ident: 'answer1' }),
    );
    return element('response_str', attributes, blank);
  }
  const labels = choices.map(({ label }, index) =>
    element('response_label', { ident: choiceIdent(index) }, material('text/plain', label)),
  );
  return element('response_lid', attributes, element('render_choice', {}, ...labels));
}

function marking(question: ExamQuestion): Markup {
  const score = element('decvar', { varname: 'SCORE', vartype: 'Decimal', minvalue: 0, maxvalue: 100 });
  return element(
    'resprocessing',
    {},
    element('outcomes', {}, score),
    element(
      'respcondition',
      { continue: 'Yes' },
      element('conditionvar', {}, element('other', {})),
      element('displayfeedback', { feedbacktype: 'Response', linkrefid: FEEDBACK }),
    ),
    element(
      'respcondition',
      { continue: 'No' },
      element('conditionvar', {}, rightAnswer(question)),
      element('setvar', { action: 'Set', varname: 'SCORE' }, '100'),
    ),
  );
}

function rightAnswer({ form, choices, answer }: ExamQuestion): Markup {
  const compare = (operator: string, value: string): Markup =>
    element(operator, { respident: RESPONSE }, value);
  if (form !== 'number') return compare('varequal', choiceIdent(choices.findIndex(({ isRight }) => isRight)));
  const isWithinNoMargin = element('and', {}, compare('vargte', answer), compare('varlte', answer));
  return element('or', {}, compare('varequal', answer), isWithinNoMargin);
}

function choiceIdent(index: number): string {
  return `choice_${index + 1}`;
}

function material(texttype: 'text/html' | 'text/plain', text: string): Markup {
  return element('material', {}, element('mattext', { texttype }, text));
}

function metadataField(label: string, entry: string): Markup {
  return element('qtimetadatafield', {}, element('fieldlabel', {}, label), element('fieldentry', {}, entry));
}
