import path from 'node:path';
import { lessonTranslationPath } from '#server/platform/translations/lesson-translations.ts';
import {
  entriesOf,
  readTranslation,
  translationPath,
} from '#server/platform/translations/translation-files.ts';
import { escapeRegExp, withoutNames } from './page-text.ts';

const CLIENT = path.join(import.meta.dirname, '../../client/translations', '..');
const ARGUMENT = /\{\w+\}/g;

/** A language's messages and lesson lines: to find a page's controls by, and to recognise what is still English. */
export class TranslatedText {
  readonly #language: string;
  readonly #names: readonly string[];
  readonly #messages: ReadonlyMap<string, string>;
  readonly #translations: ReadonlySet<string>;
  readonly #english: RegExp;

  /** `names`: of systems and people, which are the same in every language. */
  constructor(language: string, names: readonly string[]) {
    const entries = [translationPath(CLIENT, language), lessonTranslationPath(CLIENT, language)]
      .flatMap((file) => entriesOf(readTranslation(file)))
      .map(({ msgctxt, msgid, msgstr: [translation] }) => ({ msgctxt, msgid, translation }));
    this.#language = language;
    this.#names = names;
    this.#messages = new Map(entries.map(({ msgctxt, translation }) => [msgctxt, translation]));
    this.#translations = new Set(entries.map(({ translation }) => translation));
    const patterns = entries.flatMap(({ msgid, translation }) =>
      msgid === translation ? [] : patternOf(msgid),
    );
    this.#english = new RegExp(`^(?:${[...new Set(patterns)].join('|')})$`);
  }

  /** `context` is `FOLDER:KEY`. The message may have only plain arguments. */
  message(context: string, values: Record<string, string> = {}): string {
    return this.#messages.get(context).replace(ARGUMENT, (argument) => values[argument.slice(1, -1)]);
  }

  /** In Chinese, any Latin word is English. Other languages share words with it, so only its whole messages count. */
  isEnglish(text: string): boolean {
    const words = withoutNames(text, this.#names);
    if (!/[a-z]{2}/i.test(words)) return false;
    return this.#language === 'zh-Hans' || (this.#english.test(text) && !this.#translations.has(text));
  }
}

/** None for a message with a plural or a choice, or with too few words beside its arguments to be recognised. */
function patternOf(message: string): string[] {
  const pieces = message.replace(/<\/?\w+>/g, '').split(ARGUMENT);
  const text = pieces.join(' ');
  if (text.includes('{') || (pieces.length > 1 && (text.match(/[a-z]{2,}/gi) ?? []).length < 2)) return [];
  return [pieces.map(escapeRegExp).join('.+')];
}
