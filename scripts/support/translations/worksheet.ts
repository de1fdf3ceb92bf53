// A worksheet is a JSON file with some of a language's entries, to translate in one go and import again.

import { createHash } from 'node:crypto';
import * as v from 'valibot';
import {
  droppedDetails,
  lengthLimits,
  lineProblems,
  quoteLine,
} from '#shared/teaching/translation/line-problems.ts';
import { explainSyntax } from '#shared/simulate/explain.ts';
import { entriesOf, isTranslated } from '#server/platform/translations/translation-files.ts';
import { missingIn, type Language, type Section } from './language.ts';
import { versionsOf } from './lesson-entries.ts';
import { messageProblems } from './message-problems.ts';
import { entryFor, previousEnglishOf, setTranslation, type SourceEntry } from './source-entry.ts';

type Row = {
  readonly place: string;
  readonly english: string;
  readonly maxLength: number | undefined;
  readonly previousEnglish: string | undefined;
  readonly previousTranslation: string | undefined;
  readonly translation: string;
};

/** `only`: the beginning of a lesson's ID or of a message's folder, or the name of a section. */
export type Selection = { readonly only?: string; readonly includesTranslated?: boolean };

/** With any error, nothing was imported. */
export type ImportReport = {
  readonly imported: number;
  readonly errors: string[];
  readonly warnings: string[];
};

type Located = { readonly section: Section; readonly source: SourceEntry };
type Answer = Located & { readonly text: string };

const ID_LENGTH = 7;
const Reply = v.union([
  v.string(),
  v.pipe(
    v.object({ translation: v.string() }),
    v.transform(({ translation }) => translation),
  ),
]);

/** The rows by ID, with a lesson's lines in the order of its slides. */
export function exportWorksheet(
  { sections }: Language,
  { only = '', includesTranslated = false }: Selection = {},
): Record<string, Row> {
  const selected = sections.flatMap((section) =>
    (includesTranslated ? section.sources : missingIn(section))
      .filter(({ msgctxt }) => section.name === only || msgctxt.startsWith(only))
      .map((source) => ({ section, source })),
  );
  const limits = new Map(lessonsOf(selected).map((id) => [id, lengthLimits(versionsOf(id))]));
  return Object.fromEntries(
    selected.map(({ section, source }) => {
      const entry = entryFor(section.file, source);
      const text = entry?.msgstr[0] ?? '';
      const needsReview = entry !== undefined && text !== '' && !isTranslated(entry);
      const row: Row = {
        place: placeOf(source),
        english: source.msgid,
        maxLength: limits.get(source.msgctxt)?.get(source.msgid),
        previousEnglish: needsReview ? previousEnglishOf(entry) : undefined,
        previousTranslation: needsReview ? text : undefined,
        translation: needsReview ? '' : text,
      };
      return [idOf(source), row];
    }),
  );
}

/** Puts a worksheet's translations into `language`. A row may be just its translation, and an empty one is skipped. */
export function importWorksheet(language: Language, json: string): ImportReport {
  const { answers, errors } = readAnswers(language, json);
  const lines = answers.filter(({ section }) => section.name === 'lessons');
  for (const { source, text } of answers.filter(({ section }) => section.name !== 'lessons'))
    errors.push(
      ...messageProblems(source.msgid, text, language.tag).map((problem) => about(source, problem)),
    );
  errors.push(...lessonsOf(lines).flatMap((id) => lessonProblems(language, id, lines)));
  if (errors.length > 0) return { imported: 0, errors, warnings: [] };
  for (const { section, source, text } of answers) {
    const entry = entryFor(section.file, source);
    if (entry !== undefined) setTranslation(entry, text);
  }
  return { imported: answers.length, errors, warnings: lines.flatMap(lineWarnings) };
}

function readAnswers({ sections }: Language, json: string): { answers: Answer[]; errors: string[] } {
  let rows: unknown;
  try {
    rows = JSON.parse(json);
  } catch (error) {
    return { answers: [], errors: [explainSyntax(error, json)] };
  }
  if (typeof rows !== 'object' || rows === null || Array.isArray(rows))
    return {
      answers: [],
      errors: ['it must be a JSON object with the IDs of an exported worksheet as keys'],
    };
  const known = new Map(
    sections.flatMap((section) => section.sources.map((source) => [idOf(source), { section, source }])),
  );
  const answers: Answer[] = [];
  const errors: string[] = [];
  for (const [id, row] of Object.entries(rows)) {
    const reply = v.safeParse(Reply, row);
    const located = known.get(id);
    if (!reply.success) errors.push(`${id}: must be a string, or an object whose "translation" is a string.`);
    else if (reply.output.trim() === '') continue;
    else if (located !== undefined) answers.push({ ...located, text: reply.output });
    else
      errors.push(
        `${id}: no entry has this ID. If its English has changed, remove the row and export again.`,
      );
  }
  return { answers, errors };
}

function lessonProblems({ lessons, sections }: Language, id: string, answers: readonly Answer[]): string[] {
  const lines = Object.fromEntries([
    ...entriesOf(lessons)
      .filter((entry) => entry.msgctxt === id && isTranslated(entry))
      .map(({ msgid, msgstr: [text = ''] }) => [msgid, text] as const),
    ...answers
      .filter(({ source }) => source.msgctxt === id)
      .map(({ source, text }) => [source.msgid, text] as const),
  ]);
  const sources = sections.flatMap((section) => section.sources).filter(({ msgctxt }) => msgctxt === id);
  const problems = versionsOf(id).flatMap((lesson) => lineProblems(lesson, lines));
  const described = sources.flatMap((source) =>
    problems.filter(({ line }) => line === source.msgid).map(({ problem }) => about(source, problem)),
  );
  return [...new Set(described)];
}

function lineWarnings({ source, text }: Answer): string[] {
  const dropped = droppedDetails(source.msgid, text);
  const paragraphsIn = (line: string): number => line.trim().split(/\n\s*\n/).length;
  const hasOtherParagraphs = paragraphsIn(text) !== paragraphsIn(source.msgid);
  return [
    ...(dropped.length > 0 ? [about(source, `does not mention ${dropped.join(', ')}`)] : []),
    ...(hasOtherParagraphs ? [about(source, 'has another number of paragraphs')] : []),
  ];
}

function lessonsOf(entries: readonly Located[]): string[] {
  const lines = entries.filter(({ section }) => section.name === 'lessons');
  return [...new Set(lines.map(({ source }) => source.msgctxt))];
}

/** The same in every language. It changes with the English text, so a late translation cannot land on a newer text. */
function idOf({ msgctxt, msgid }: SourceEntry): string {
  return createHash('sha256').update(`${msgctxt}\n${msgid}`).digest('base64url').slice(0, ID_LENGTH);
}

function placeOf({ msgctxt, comment }: SourceEntry): string {
  return `${msgctxt} (${comment})`;
}

function about(source: SourceEntry, problem: string): string {
  return `${idOf(source)}, ${placeOf(source)}: the translation of ${quoteLine(source.msgid)} ${problem}.`;
}
