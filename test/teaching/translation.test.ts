import { describe, expect, test } from 'vitest';
import { validateLesson } from '#shared/teaching/checks/check-lesson.ts';
import { LESSON_LIMITS } from '#shared/teaching/checks/limits.ts';
import { withoutNotes } from '#shared/teaching/student-copy.ts';
import { droppedDetails } from '#shared/teaching/translation/line-problems.ts';
import { linesOf } from '#shared/teaching/translation/lines.ts';
import { inOwnTranslation, sourceOf, translateLesson } from '#shared/teaching/translation/translate.ts';
import { canonicalTag } from '#shared/text/parse-language.ts';

const FILE = {
  id: 'cafe',
  minutes: 5,
  script: {
    system: 'last-write-wins',
    nodes: 2,
    seed: 1,
    groups: { Europe: ['n1'], B: ['n2'] },
    steps: [
      { at: 1000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 2000, do: 'write', node: 'n2', key: 'colour', value: 'green' },
    ],
    until: 5000,
  },
  choices: [{ split: true }, { split: false }],
  expected: 1,
  words: {
    title: 'The café',
    question: 'What does {name} read?',
    choices: ['Green', 'Red'],
    decides: 'The last write.',
    explains: 'Green',
    hint: 'Ask n1.',
    interview: 'Is 50%sure enough?',
    answer: '42',
  },
};

const validate = (changes: object = {}) => validateLesson({ ...FILE, ...changes }, Infinity);
const inFrench = (fr: object) => () => validate({ translations: { fr } });
const lesson = validate();

test('a lesson’s lines are its distinct texts, and then the names in its script', () => {
  expect(linesOf(lesson).map(({ place, text }) => `${place}: ${text}`)).toEqual([
    'words.choices[0]: Green',
    'words.choices[1]: Red',
    'words.decides: The last write.',
    'words.hint: Ask n1.',
    'words.interview: Is 50%sure enough?',
    'words.question: What does {name} read?',
    'words.title: The café',
    'script: colour',
    'script: red',
    'script: green',
    'script: Europe',
  ]);
});

describe('a translated lesson', () => {
  test('differs from its source only in its words, and leads back to it', () => {
    const french = translateLesson(lesson, 'fr', { Green: 'Vert', red: 'rouge', Gone: 'Parti' });
    expect(french).toEqual({
      ...lesson,
      language: 'fr',
      words: { ...lesson.words, choices: ['Vert', 'Red'], explains: 'Vert', names: { red: 'rouge' } },
      source: { words: lesson.words },
    });
    expect(sourceOf(french)).toEqual(lesson);
    expect(translateLesson(french, 'de', { Green: 'Grün' }).words.choices).toEqual(['Grün', 'Red']);
  });

  test('is the lesson itself if no line has a visible translation', () => {
    expect(translateLesson(lesson, 'fr', { Green: ' \u200B', Gone: 'Parti' })).toBe(lesson);
  });

  test('matches lines that another system has spaced or encoded differently, also in a student’s copy', () => {
    const file = validate({
      translations: { fr: { ' The cafe\u0301\r\n': 'Le cafe\u0301 ', Gone: 'Parti' } },
    });
    expect(inOwnTranslation(file, 'fr').words.title).toBe('Le café');
    const copy = validateLesson(withoutNotes(file), Infinity);
    expect(Object.values(copy.translations.fr)).toEqual(['Le cafe\u0301 ']);
  });

  test.each([
    ['fr-CA', 'Vert'],
    ['en', 'Lime'],
    ['de-AT', 'Green'],
    [undefined, 'Green'],
  ])('for a reader of %s says %s', (reader, choice) => {
    const file = validate({ language: 'de', translations: { fr: { Green: 'Vert' }, en: { Green: 'Lime' } } });
    expect(inOwnTranslation(file, reader).words.choices[0]).toBe(choice);
  });
});

describe('a translation is refused', () => {
  test.each([
    [
      { 'What does {name} read?': 'Que lit {nom} ?' },
      '"What does {name} read?" lacks the placeholder {name}',
    ],
    [{ 'The café': 'Le %s' }, '"The café" has the placeholder %s, which the original lacks'],
    [{ Green: 'v'.repeat(121) }, '"Green" is 121 characters long. Shorten it to 120 or fewer'],
    [{ red: 'r'.repeat(100) }, '"red" is 100 characters long'],
    [{ Green: 'Vert', Red: ' vert' }, '"Red" reads the same as "Green"'],
    [{ Green: 'Red' }, '"Green" reads the same as "Red"'],
    [{ red: 'vert', green: 'vert' }, '"green" reads the same as "red"'],
  ])('for %j', (lines, problem) => {
    expect(inFrench(lines)).toThrow(`lesson.translations.fr: the translation of ${problem}`);
  });

  test('but not for a dropped node, an unknown line, or equal texts in different questions', () => {
    const lines = { 'Ask n1.': 'Demandez.', Gone: '{x}', Red: 'rouge', red: 'rouge', 'The café': '100%s' };
    expect(inFrench(lines)().translations).toEqual({ fr: lines });
  });

  test('if it is in the lesson’s own language, or listed twice', () => {
    expect(() => validate({ translations: { en: {} } })).toThrow('the lesson is written in en');
    expect(() => validate({ translations: { 'zh-Hans': {}, 'zh-hans': {} } })).toThrow('listed twice');
  });

  test('past the limits on languages and lines', () => {
    const table = (count, name, value) =>
      Object.fromEntries(Array.from({ length: count }, (_, i) => [name(i), value]));
    const languages = (count) => () => validate({ translations: table(count, (i) => `fr-${100 + i}`, {}) });
    const lines = (count) => inFrench(table(count, (i) => `line ${i}`, 'x'));
    expect(languages(LESSON_LIMITS.translations)).not.toThrow();
    expect(languages(13)).toThrow('lesson.translations: 13 languages are more than the limit of 12');
    expect(lines(LESSON_LIMITS.linesPerTranslation)).not.toThrow();
    expect(lines(1001)).toThrow('lesson.translations.fr: 1001 lines are more than the limit of 1000');
  });
});

test.each([
  ['german!', /contains "!".*Write de$/],
  ['de--AT', /a hyphen too many\. Write de-AT$/],
  ['Deutsch', /the name of a language\. Write de$/],
  ['pt_BR', /contains "_".*Write pt-BR$/],
  ['FR', /lower-case letters\. Write fr$/],
  ['de-AT-AT', /not a script or a region\. Write de$/],
  ['', /it is empty\. Use one such as de/],
])('the malformed tag %j is refused with its cause and a fix', (tag, message) => {
  expect(() => validate({ language: tag })).toThrow(`lesson.language: "${tag}" is not a language tag`);
  expect(() => validate({ language: tag })).toThrow(message);
  expect(() => validate({ translations: { [tag]: {} } })).toThrow(message);
});

test('an empty text is refused in plain words', () => {
  expect(() => validate({ words: { ...FILE.words, title: '' } })).toThrow('words.title: must not be empty');
});

test('a typed tag is put in its standard form', () => {
  expect(['pt_BR', ' FR ', 'zh-hans', 'Deutsch'].map(canonicalTag)).toEqual(['pt-BR', 'fr', 'zh-Hans', null]);
});

test.each([
  ['n1 waits 5 s for n12.', 'n12 attend 15 s.', ['n1', '5']],
  ['1,000 writes take 0.5 s at n2.', 'n2 : 1\u202F000 écritures en 0,5 s.', []],
  ['n1 waits 5 s.', 'n1等待5秒。', []],
])('%j as %j drops %j', (line, translation, dropped) => {
  expect(droppedDetails(line, translation)).toEqual(dropped);
});
