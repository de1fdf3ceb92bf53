// Reads question banks with happy-dom's XML parser, and marks answers by the rules in Moodle's and Canvas's source.

import { Window, type Document, type Element } from 'happy-dom';

export type ImportedQuestion = {
  readonly group: string;
  readonly type: string;
  readonly html: string;
  readonly feedback: string;
  readonly choices: readonly string[];
  /** From 0 to 1, for the labels of the ticked choices, or for a typed number. */
  mark(answer: readonly string[]): number;
};

const { DOMParser } = new Window();

export function parse(text: string, type: 'application/xml' | 'text/html' = 'application/xml'): Document {
  // happy-dom does not know CDATA. The browser test reads the same files with Chromium's parser.
  const escaped = text.replaceAll(/<!\[CDATA\[(.*?)\]\]>/gs, (_, content) =>
    content.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;'),
  );
  const document = new DOMParser().parseFromString(escaped, type);
  const error = document.querySelector('parsererror');
  if (error !== null) throw new Error(error.textContent);
  return document;
}

const childrenOf = (parent: Element, name: string) =>
  [...parent.children].filter((child) => child.tagName === name);

/** Follows the first child of each name. */
function at(parent: Element, ...path: string[]): Element {
  return path.reduce((found, name) => childrenOf(found, name)[0], parent);
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);

/** The part of `question_bank::fraction_options_full` that has the form 1/n. */
const MOODLE_FRACTIONS = [0, 1, 0.5, 0.3333333, 0.25, 0.2, 0.1666667, 0.1428571, 0.125, 0.1111111, 0.1];

/** Like `match_grade_options`, which refuses the whole file for a fraction that is not on the list. */
function moodleFraction(answer: Element): number {
  const given = Number(answer.getAttribute('fraction')) / 100;
  const listed = MOODLE_FRACTIONS.find((fraction) => Math.abs(Math.abs(given) - fraction) < 0.00001);
  if (listed === undefined) throw new Error(`Moodle refuses the fraction ${given}`);
  return Math.sign(given) * listed;
}

/** Like `split_category_path`. */
function moodleCategories(path: string): string[] {
  return path.split(/(?<!\/)\/(?!\/)/).map((name) => name.replaceAll('//', '/').trim());
}

export function importIntoMoodle(xml: string): { title: string; questions: ImportedQuestion[] } {
  let path: string[] = [];
  const questions = childrenOf(parse(xml).documentElement, 'question').flatMap((question) => {
    const type = question.getAttribute('type');
    if (type === 'category') {
      path = moodleCategories(at(question, 'category', 'text').textContent);
      return [];
    }
    const answers = childrenOf(question, 'answer').map((answer) => ({
      text: at(answer, 'text').textContent,
      fraction: moodleFraction(answer),
      tolerance: Number(at(answer, 'tolerance')?.textContent ?? 0),
    }));
    const isNumerical = type === 'numerical';
    const isChosen = ({ text, tolerance }: (typeof answers)[number], given: readonly string[]) =>
      isNumerical ? Math.abs(Number(given[0]) - Number(text)) <= tolerance : given.includes(text);
    return {
      group: path[3],
      type: isNumerical ? type : `${type} single=${at(question, 'single').textContent}`,
      html: at(question, 'questiontext', 'text').textContent,
      feedback: at(question, 'generalfeedback', 'text').textContent,
      choices: isNumerical ? [] : answers.map(({ text }) => text),
      mark(given: readonly string[]) {
        const total = sum(
          answers.filter((answer) => isChosen(answer, given)).map(({ fraction }) => fraction),
        );
        return Math.min(1, Math.max(0, total));
      },
    };
  });
  return { title: path[2], questions };
}

export function importIntoCanvas(xml: string): { title: string; questions: ImportedQuestion[] } {
  const assessment = at(parse(xml).documentElement, 'assessment');
  const questions = childrenOf(at(assessment, 'section'), 'section').flatMap((section) => {
    const picks = at(section, 'selection_ordering', 'selection', 'selection_number').textContent;
    if (picks !== '1') throw new Error(`a group draws ${picks} questions`);
    return childrenOf(section, 'item').map((item) => canvasQuestion(item, section.getAttribute('title')));
  });
  return { title: assessment.getAttribute('title'), questions };
}

function canvasQuestion(item: Element, group: string): ImportedQuestion {
  const typeField = childrenOf(at(item, 'itemmetadata', 'qtimetadata'), 'qtimetadatafield').find(
    (field) => at(field, 'fieldlabel').textContent === 'question_type',
  );
  const type = at(typeField, 'fieldentry').textContent;
  const scoring = childrenOf(at(item, 'resprocessing'), 'respcondition').find(
    (condition) => Number(at(condition, 'setvar')?.textContent) > 0,
  );
  const condition = at(scoring, 'conditionvar');
  const feedback = childrenOf(item, 'itemfeedback').find((one) => one.getAttribute('ident') === 'general_fb');
  const common = {
    group,
    type,
    html: at(item, 'presentation', 'material', 'mattext').textContent,
    feedback: at(feedback, 'flow_mat', 'material', 'mattext').textContent,
  };
  if (type === 'numerical_question') {
    const exact = Number(at(condition, 'or', 'varequal').textContent);
    const margin = Number(at(condition, 'or', 'and', 'varlte').textContent) - exact;
    return { ...common, choices: [], mark: ([given]) => Number(Math.abs(Number(given) - exact) <= margin) };
  }
  const rightIdents = childrenOf(condition, 'varequal').map((test) => test.textContent);
  const labels = childrenOf(at(item, 'presentation', 'response_lid', 'render_choice'), 'response_label');
  const textOf = (label: Element) => at(label, 'material', 'mattext').textContent;
  const right = labels.filter((label) => rightIdents.includes(label.getAttribute('ident'))).map(textOf);
  return {
    ...common,
    choices: labels.map(textOf),
    // Its choices are radio buttons.
    mark: (given) => Number(given.length === 1 && right.includes(given[0])),
  };
}

/** Like `post_process_assessments`: the settings that Canvas finds for the quiz in an unpacked ZIP file. */
export function canvasSettingsIn(files: Readonly<Record<string, string>>): Record<string, string> {
  const resources = [...parse(files['imsmanifest.xml']).querySelectorAll('resource')];
  const filesOf = (type: string) =>
    resources
      .filter((resource) => resource.getAttribute('type').endsWith(type))
      .flatMap((resource) => childrenOf(resource, 'file').map((file) => file.getAttribute('href')));
  const ident = parse(files[filesOf('imsqti_xmlv1p2')[0]]).querySelector('assessment').getAttribute('ident');
  const path = filesOf('learning-application-resource').find(
    (href) => href === `${ident}/assessment_meta.xml`,
  );
  const settings = path === undefined ? [] : [...parse(files[path]).documentElement.children];
  return Object.fromEntries(settings.map(({ tagName, textContent }) => [tagName, textContent]));
}
