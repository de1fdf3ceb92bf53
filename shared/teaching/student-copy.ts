import * as v from 'valibot';
import { digest } from '../base/digest.ts';
import { keysOf, type Table } from '../base/table.ts';
import { lineKey, mapTexts } from './translation/lines.ts';

/** A lesson must have these notes, so they cannot be left out. */
const NO_NOTES = { hint: '-', interview: '-', answer: '-' };
const VERSION_DIGITS = 8;
/** A script names its groups by keys, as in `script.groups.Europe[0]`. */
const GROUP_IN_PLACE = /\.groups\.(.+)\[\d+\]$/;

const Worded = v.object({ words: v.object({ slides: v.optional(v.record(v.string(), v.object({}))) }) });
const WithSource = v.object({ source: v.object({}) });
const WithTranslations = v.object({ translations: v.record(v.string(), v.record(v.string(), v.unknown())) });

/** A lesson without the teacher's notes in any language, to be given to students. Its other fields are not checked. */
export function withoutNotes(lesson: object): object {
  const shown = withShownWords(lesson);
  return {
    ...shown,
    ...(v.is(WithSource, lesson) && { source: withShownWords(lesson.source) }),
    ...(v.is(WithTranslations, lesson) && { translations: translationsUsedBy(shown, lesson.translations) }),
  };
}

function withShownWords(lesson: object): object {
  if (!v.is(Worded, lesson)) return lesson;
  const { slides = {}, ...words } = lesson.words;
  const kept = keysOf(slides).flatMap((id) => {
    const { say: _say, faq: _faq, ...shown } = slides[id] as Record<string, unknown>;
    return keysOf(shown).length === 0 ? [] : [[id, shown] as const];
  });
  return { ...lesson, words: { ...words, ...NO_NOTES, slides: Object.fromEntries(kept) } };
}

/** Keeps only the lines that the lesson still has, so the translation of a note that was since reworded goes too. */
function translationsUsedBy(lesson: object, translations: Readonly<Table<Table<unknown>>>): object {
  const texts = new Set<string>();
  const collect = (text: string, place: string): string => {
    texts.add(lineKey(text));
    const group = GROUP_IN_PLACE.exec(place)?.[1];
    if (group !== undefined) texts.add(lineKey(group));
    return text;
  };
  mapTexts({ ...lesson, source: undefined, translations: undefined }, collect, '');
  return Object.fromEntries(
    keysOf(translations).map((language) => {
      const lines = translations[language] ?? {};
      const used = keysOf(lines).filter((line) => texts.has(lineKey(line)));
      return [language, Object.fromEntries(used.map((line) => [line, lines[line]]))];
    }),
  );
}

/** Names one version of a lesson. Any change but one to the teacher's notes gives another name. */
export function contentVersion(lesson: object): string {
  return digest({ ...withoutNotes(lesson), version: undefined }).slice(0, VERSION_DIGITS);
}
