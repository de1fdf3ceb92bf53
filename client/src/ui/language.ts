import { currentLanguage, loadTranslations, setLanguage, SOURCE_LANGUAGE } from '../text/catalogue.ts';
import { readStorage, writeStorage } from './storage.ts';

const SETTING = 'language';

/** The address's `lang` parameter. The tab remembers it, because moving between screens drops the parameter. */
export function requestedLanguage(): string {
  const parameter = new URLSearchParams(location.search).get('lang');
  if (parameter !== null) writeStorage(SETTING, parameter, 'tab');
  return parameter ?? readStorage(SETTING, 'tab') ?? SOURCE_LANGUAGE;
}

/** Resolves when the messages imported so far can be shown in that language, or have fallen back to English. */
export function applyLanguage(language: string): Promise<void> {
  setLanguage(language);
  document.documentElement.lang = currentLanguage();
  return loadTranslations();
}
