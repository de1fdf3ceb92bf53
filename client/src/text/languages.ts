import type { Translation } from './catalogue.ts';

export type TranslatedLanguage = {
  readonly tag: string;
  /** In the language itself. Null for the pseudo-language, which no chooser offers. */
  readonly name: string | null;
  readonly load: () => Promise<{ readonly translation: Translation }>;
};

/** The build fills this in from the files in `client/translations`: see `scripts/support/messages/plugin.ts`. */
export const TRANSLATED_LANGUAGES: readonly TranslatedLanguage[] = [];
