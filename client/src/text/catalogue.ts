import { splitAtTags, stripTags } from './message-tags.ts';
import type { MessageSources, Translator } from './message-types.ts';

export const SOURCE_LANGUAGE = 'en';

type Values = Readonly<Record<string, unknown>>;
export type CompiledMessages = Readonly<Record<string, ((values: Values) => string) | undefined>>;
type TranslationModule = { readonly translation: CompiledMessages };
/** By language. The development server imports translations up front; builds import them on demand. */
type Translations = Record<string, TranslationModule | (() => Promise<TranslationModule>) | undefined>;

/** The translations of every catalogue that the page has imported so far. */
const registry: Translations[] = [];
let language = SOURCE_LANGUAGE;

export function currentLanguage(): string {
  return language;
}

/** Call it before anything is rendered. A language that no catalogue has means English. */
export function setLanguage(requested: string): void {
  language = registry.some((translations) => Object.hasOwn(translations, requested))
    ? requested
    : SOURCE_LANGUAGE;
}

/** Downloads what the imported catalogues lack. After a failure a catalogue stays English until the next call. */
export async function loadTranslations(): Promise<void> {
  const wanted = language;
  await Promise.allSettled(
    registry.map(async (translations) => {
      const load = translations[wanted];
      if (typeof load === 'function') translations[wanted] = await load();
    }),
  );
}

/** What the build turns `defineMessages` into: see `scripts/support/messages/plugin.ts`. */
export function createCatalogue<Sources extends MessageSources>(
  english: CompiledMessages,
  translations: Translations = {},
): Translator<Sources> {
  registry.push(translations);
  const format = (key: string, values: Values = {}): string => {
    const loaded = translations[language];
    const message = (typeof loaded === 'object' ? loaded.translation[key] : undefined) ?? english[key];
    // A message that is just one argument returns it as it is, which may be a number.
    return message === undefined ? key : [message(values)].join('');
  };
  return Object.assign((key: string, values?: Values) => stripTags(format(key, values)), {
    parts: (key: string, values?: Values) => splitAtTags(format(key, values)),
    lookUp: (key: string, values?: Values) =>
      Object.hasOwn(english, key) ? stripTags(format(key, values)) : null,
  });
}
