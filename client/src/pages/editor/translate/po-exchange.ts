import { LESSON_LIMITS } from '#shared/teaching/checks/limits.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { quoteLine } from '#shared/teaching/translation/line-problems.ts';
import { lineKey, linesOf } from '#shared/teaching/translation/lines.ts';
import { writtenForm } from '#shared/text/match-language.ts';
import { canonicalTag } from '#shared/text/parse-language.ts';
import { englishName, untranslatedLines } from '../languages.ts';
import { groupLines } from './line-groups.ts';
import { t } from './messages.ts';
import { matchOutdated, outdatedLines } from './outdated-lines.ts';
import { decodePo } from './po-encoding.ts';
import { formatPo, parsePo, PoError, type PoEntry } from './po-format.ts';
import { setLines, typedLines } from './translation-edits.ts';

/** How many entries were imported, were left out as fuzzy, and are kept for review because their line is gone. */
export type ImportCounts = { readonly imported: number; readonly fuzzy: number; readonly outdated: number };

/** One language of a lesson as a PO file. A line that was edited has its earlier translation, marked fuzzy. */
export function exportPo(lesson: Lesson, language: string): string {
  const typed = typedLines(lesson, language);
  const earlier = matchOutdated(untranslatedLines(lesson, language), outdatedLines(lesson, typed));
  const entries = groupLines(lesson).flatMap(({ title, lines }) =>
    lines.map(({ text: id, label }) => ({
      context: lesson.id,
      id,
      text: earlier.get(id)?.translation ?? typed.get(id) ?? '',
      comment: `${title}: ${label}`,
      previousId: earlier.get(id)?.line,
    })),
  );
  return formatPo(language, entries);
}

/** Lines that the file leaves empty keep their translation. Throws PoError and FileTextError, and then changes nothing. */
export function importPo(lesson: Lesson, language: string, bytes: Uint8Array): ImportCounts {
  const all = parsePo(decodePo(bytes));
  checkLanguage(all.find(({ id }) => id === '')?.text ?? '', language);
  const own = new Set(linesOf(lesson).map(({ text }) => text));
  const entries = entriesOfLesson(all, lesson.id, own).filter(({ text }) => text !== '');
  const lines = new Map<string, string>();
  for (const { id, text } of entries.filter(({ isFuzzy }) => !isFuzzy)) {
    if ((lines.get(id) ?? text) !== text) throw new PoError(t('po.conflict', { line: quoteLine(id) }));
    lines.set(id, text);
  }
  const { size } = new Map([...typedLines(lesson, language), ...lines]);
  const max = LESSON_LIMITS.linesPerTranslation;
  if (size > max) throw new PoError(t('po.tooManyLines', { count: size, max }));
  setLines(lesson, language, lines);
  const imported = [...lines.keys()].filter((line) => own.has(line)).length;
  return {
    imported,
    fuzzy: entries.filter(({ isFuzzy }) => isFuzzy).length,
    outdated: lines.size - imported,
  };
}

/** Regions may differ. A file that names no language is taken at the teacher's word. */
function checkLanguage(header: string, wanted: string): void {
  const found = canonicalTag(/^Language:[ \t]*([\w-]+)/im.exec(header)?.[1] ?? '');
  if (found === null || writtenForm(found) === writtenForm(wanted)) return;
  throw new PoError(t('po.otherLanguage', { found: englishName(found), wanted: englishName(wanted) }));
}

/** A file may hold several lessons, each in a context of its own. The lesson's ID may have changed since the export. */
function entriesOfLesson(all: readonly PoEntry[], lessonId: string, own: ReadonlySet<string>): PoEntry[] {
  const contexts = new Map<string, { readonly entries: PoEntry[]; known: number }>();
  for (const entry of all.filter(({ id }) => id !== '')) {
    const context = contexts.get(entry.context) ?? { entries: [], known: 0 };
    contexts.set(entry.context, context);
    context.entries.push({ ...entry, id: lineKey(entry.id), text: lineKey(entry.text) });
    if (own.has(lineKey(entry.id))) context.known++;
  }
  const [closest] = [...contexts.values()].sort((a, b) => b.known - a.known);
  if (closest === undefined) throw new PoError(t('po.empty'));
  const { entries, known } = closest;
  if (known * 2 >= entries.length || (known > 0 && closest === contexts.get(lessonId))) return entries;
  throw new PoError(t('po.otherLesson', { count: known, total: entries.length }));
}
