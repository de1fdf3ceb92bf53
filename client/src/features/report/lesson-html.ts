import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import { isSameWriting, markText } from '#shared/text/language-runs.ts';
import type { TextScope } from '#shared/text/scope.ts';
import { writingOf, type Writing } from '#shared/text/writing.ts';
import { escape } from '../../text/escape.ts';

export type Markup = { readonly html: string };

/** What `LessonText` is to a page, for the parts of a report that are written as strings. */
export function lessonHtml(
  text: string,
  { language = SOURCE_LANGUAGE, lineDigests }: TextScope = {},
): Markup {
  const marked = markText(text, { language, lineDigests });
  const inner = marked.runs.map((run) => wrap(escape(run.text), run, marked)).join('');
  return { html: wrap(inner, marked, writingOf(SOURCE_LANGUAGE)) };
}

function wrap(html: string, writing: Writing, around: Writing): string {
  if (isSameWriting(writing, around)) return html;
  const lang = writing.lang === undefined ? '' : ` lang="${escape(writing.lang)}"`;
  return `<span${lang} dir="${writing.dir}">${html}</span>`;
}
