import { LESSON_LIMITS } from '#shared/teaching/checks/limits.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { lengthLimits, quoteLine } from '#shared/teaching/translation/line-problems.ts';
import { lineKey, linesOf, translatorOf } from '#shared/teaching/translation/lines.ts';
import { tagOfName } from '#shared/text/language-names.ts';
import { writtenForm } from '#shared/text/match-language.ts';
import { englishName, untranslatedLines } from '../languages.ts';
import { intendedLanguage, tagOfLocale } from './language-codes.ts';
import { groupLines } from './line-groups.ts';
import { t } from './messages.ts';
import { matchOutdated, outdatedLines } from './outdated-lines.ts';
import { decodePo } from './po-encoding.ts';
import { formatPo, parsePo, PoError, type PoEntry } from './po-format.ts';
import { setLines, typedLines } from './translation-edits.ts';

export type ImportOutcome = {
  readonly imported: number;
  /** How many of the imported lines had a different translation before. */
  readonly replaced: number;
  /** How many entries were left out. */
  readonly fuzzy: number;
  /** How many entries are kept for review, because the lesson no longer has their line. */
  readonly outdated: number;
  /** The file's tag, if it names another region than the translation's. */
  readonly otherRegion: string | null;
};

/** One language of a lesson as a PO file. A line that was edited has its earlier translation, marked fuzzy. */
export function exportPo(lesson: Lesson, language: string): string {
  const typed = typedLines(lesson, language);
  const earlier = matchOutdated(untranslatedLines(lesson, language), outdatedLines(lesson, typed));
  const limits = lengthLimits([lesson]);
  const limitOf = (line: string): string[] => {
    const max = limits.get(line);
    return max === undefined ? [] : [t('po.lengthLimit', { max })];
  };
  const entries = groupLines(lesson).flatMap(({ title, lines }) =>
    lines.map(({ text: id, label }) => ({
      context: lesson.id,
      id,
      text: earlier.get(id)?.translation ?? typed.get(id) ?? '',
      comments: [`${title}: ${label}`, ...limitOf(id)],
      previousId: earlier.get(id)?.line,
    })),
  );
  return formatPo(language, entries);
}

/** Lines that the file leaves empty keep their translation. Throws PoError and FileTextError, and then changes nothing. */
export function importPo(lesson: Lesson, language: string, bytes: Uint8Array): ImportOutcome {
  const all = parsePo(decodePo(bytes));
  const found = languageOfHeader(all.find(({ id }) => id === '')?.text ?? '', language);
  checkLanguage(found, language);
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
  const before = translatorOf(lesson.translations?.[language] ?? {});
  const imported = [...lines].filter(([line]) => own.has(line));
  setLines(lesson, language, lines);
  return {
    imported: imported.length,
    replaced: imported.filter(([line, text]) => (before(line) ?? text) !== text).length,
    fuzzy: entries.filter(({ isFuzzy }) => isFuzzy).length,
    outdated: lines.size - imported.length,
    otherRegion: found !== null && namesOtherRegion(found, language) ? found : null,
  };
}

/** Null if the header says nothing against `wanted`: a bare name such as "Chinese" fits every script and region. */
function languageOfHeader(header: string, wanted: string): string | null {
  const text = /^Language:(.*)/im.exec(header)?.[1] ?? '';
  const tag = tagOfLocale(text);
  if (tag !== null) return tag;
  const named = tagOfName(text);
  return named === wanted.replace(/-.*/, '') ? null : named;
}

/** Regions may differ. A file that names no language is taken at the teacher's word. */
function checkLanguage(found: string | null, wanted: string): void {
  if (found === null || writtenForm(intendedLanguage(found)) === writtenForm(intendedLanguage(wanted)))
    return;
  throw new PoError(
    t('po.otherLanguage', { found: englishName(intendedLanguage(found)), wanted: englishName(wanted) }),
  );
}

/** `fr` stands for its most likely region, so `fr_CA` names another one and `fr_FR` does not. */
function namesOtherRegion(found: string, wanted: string): boolean {
  const { region } = new Intl.Locale(found);
  return region !== undefined && region !== new Intl.Locale(intendedLanguage(wanted)).maximize().region;
}

/** A file may hold several lessons, each in a context of its own. The lesson's ID may have changed since the export. */
function entriesOfLesson(all: readonly PoEntry[], lessonId: string, own: ReadonlySet<string>): PoEntry[] {
  // Text editors and translation tools may exchange ordinary and no-break spaces.
  const withPlainSpaces = (line: string): string => line.replace(/\p{Zs}/gu, ' ');
  const ownByPlainForm = new Map([...own].map((line) => [withPlainSpaces(line), line]));
  const contexts = new Map<string, { readonly entries: PoEntry[]; known: number }>();
  for (const entry of all.filter(({ id }) => id !== '')) {
    const context = contexts.get(entry.context) ?? { entries: [], known: 0 };
    contexts.set(entry.context, context);
    const written = lineKey(entry.id);
    const id = own.has(written) ? written : (ownByPlainForm.get(withPlainSpaces(written)) ?? written);
    context.entries.push({ ...entry, id, text: lineKey(entry.text) });
    if (own.has(id)) context.known++;
  }
  const [closest] = [...contexts.values()].sort((a, b) => b.known - a.known);
  if (closest === undefined) throw new PoError(t('po.empty'));
  const { entries, known } = closest;
  if (known * 2 >= entries.length || (known > 0 && closest === contexts.get(lessonId))) return entries;
  throw new PoError(t('po.otherLesson', { count: known, total: entries.length }));
}
