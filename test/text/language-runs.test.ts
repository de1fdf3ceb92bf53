import { expect, test } from 'vitest';
import { lessonHtml } from '#client/src/features/report/lesson-html.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { pageScopeOf } from '#shared/teaching/translation/page-scope.ts';
import { translateLesson } from '#shared/teaching/translation/translate.ts';
import { markText } from '#shared/text/language-runs.ts';
import type { TextScope } from '#shared/text/scope.ts';
import { SHORT_LESSON } from '../support/short-lesson.ts';

const QUESTION = 'B writes green. What does A get?';
const EXPLAINS = 'The write did not reach n1.';
const words = { ...SHORT_LESSON.words, question: QUESTION, explains: EXPLAINS, choices: ['Green', 'Red'] };
const LESSON = { ...SHORT_LESSON, words } as Lesson;

const scopeIn = (language: string, question: string, green: string, lesson = LESSON): TextScope =>
  pageScopeOf(translateLesson(lesson, language, { [QUESTION]: question, Green: green }));

/** The writing of the whole, and then each run. */
function marksOf(text: string, { language = 'en', lineDigests }: TextScope): string[] {
  const { lang, dir, runs } = markText(text, { language, lineDigests });
  return [`${lang} ${dir}`, ...runs.map((run) => `${run.lang}: ${run.text}`)];
}

test('a line takes its direction from the lesson’s language, however many Latin letters it has', () => {
  const scope = scopeIn('ar', 'Cassandra QUORUM يقبل. ماذا تقرأ A؟', 'أخضر');
  expect(marksOf('Cassandra QUORUM يقبل.', scope)).toEqual(['ar rtl', 'ar: Cassandra QUORUM يقبل.']);
  expect(marksOf(EXPLAINS, scope)).toEqual(['en ltr', `en: ${EXPLAINS}`]);
  expect(marksOf('n1 reads أخضر.', scope)).toEqual(['en ltr', 'en: n1 reads ', 'ar: أخضر', 'en: .']);
});

test('the space and the quotation marks around a run of the other direction stay outside it', () => {
  const scope = scopeIn('ar', 'ماذا تقرأ A؟', 'أخضر');
  expect(marksOf('Given: ماذا تقرأ A؟', scope)).toEqual(['ar rtl', 'en: Given:', 'ar:  ماذا تقرأ A؟']);
  expect(marksOf('Now tap “أخضر”.', scope)).toEqual(['en ltr', 'en: Now tap “', 'ar: أخضر', 'en: ”.']);
});

test.each([
  ['fr', 'B écrit vert. Que reçoit A ?'],
  ['de', 'B schreibt Grün. Was bekommt A?'],
])('an untranslated line is told from one in %s, which has the same script', (language, question) => {
  const scope = scopeIn(language, question, 'Vert');
  expect(marksOf(question, scope)[0]).toBe(`${language} ltr`);
  expect(marksOf(EXPLAINS, scope)[0]).toBe('en ltr');
});

test('an untranslated line keeps the language that the lesson was written in', () => {
  const explains = 'n1 לא קיבל את הכתיבה.';
  const hebrew = { ...LESSON, language: 'he', words: { ...words, explains } };
  for (const language of ['en', 'fr', 'ar'])
    expect(marksOf(explains, scopeIn(language, 'Other words?', 'Other', hebrew))[0]).toBe('he rtl');
});

test('a page gets no line before its time, and nothing new for an English lesson', () => {
  expect(JSON.stringify(scopeIn('de', 'Was bekommt A?', 'Grün'))).not.toMatch(/reach|bekommt/);
  expect(pageScopeOf(LESSON)).not.toHaveProperty('lineDigests');
});

test('without digests, as in free play, the script of most letters decides', () => {
  expect(marksOf('n4 يكتب الأخضر', {})[0]).toBe('undefined rtl');
  expect(marksOf('n4 يكتب الأخضر', { language: 'ar' })[0]).toBe('ar rtl');
  expect(marksOf(EXPLAINS, { language: 'ja' })[0]).toBe('en ltr');
  expect(marksOf('Que lit n1 ?', { language: 'fr' })[0]).toBe('fr ltr');
});

test('a report marks a lesson’s text, and escapes it', () => {
  const scope = scopeIn('ar', 'B <تكتب>', 'أخضر');
  expect(lessonHtml('B <تكتب>', scope).html).toBe('<span lang="ar" dir="rtl">B &lt;تكتب&gt;</span>');
  expect(lessonHtml(EXPLAINS, scope).html).toBe(EXPLAINS);
});
