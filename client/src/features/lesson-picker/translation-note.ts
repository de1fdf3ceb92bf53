import { languagesOfBuiltIn } from '#shared/lessons/languages.ts';
import { currentLanguage, SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import { formatList } from '#shared/text/lists.ts';
import { languageName } from './lesson-languages.ts';
import { t } from './messages.ts';

/** Says in which language a built-in lesson will run. An English page names its translations, if it has any. */
export function translationNote(id: string): string | null {
  const page = currentLanguage();
  const [, ...translations] = languagesOfBuiltIn(id);
  if (translations.includes(page)) return t('runsIn', { language: languageName(page, page) });
  if (page !== SOURCE_LANGUAGE) return t('runsInEnglish');
  const names = translations.map((tag) => languageName(tag, page));
  return names.length === 0 ? null : t('alsoIn', { languages: formatList(names) });
}
