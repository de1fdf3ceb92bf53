import type { Translation } from '#shared/text/catalogue.ts';

export type TranslationLoader = () => Promise<{ readonly translation: Translation }>;

export type TranslatedLanguage = {
  readonly tag: string;
  /** In the language itself. Null for the pseudo-language, which no chooser offers. */
  readonly name: string | null;
  /** The main file first. Only the phone has others. */
  readonly files: readonly TranslationLoader[];
};

/** The build fills this in from the files in `client/translations`: see `scripts/support/messages/plugin.ts`. */
export const TRANSLATED_LANGUAGES: readonly TranslatedLanguage[] = [];

/** The further files that each part of the page needs, as positions in `files`. */
export const FILES_OF_PART: Readonly<Record<string, readonly number[] | undefined>> = {};
