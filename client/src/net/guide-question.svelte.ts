import type * as Wording from '#shared/teaching/guidance/wording.ts';
import { currentLanguage, SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import { withTranslation } from './with-translation.ts';

let wording = $state.raw<typeof Wording>();

/** One of the guide's questions in the page's language, and any other as it is. An English page loads nothing for that. */
export function inOwnLanguage<Asked extends Wording.PhrasedQuestion>(asked: Asked): Asked {
  if (asked.phrases === undefined || currentLanguage() === SOURCE_LANGUAGE) return asked;
  if (wording !== undefined) return wording.wordQuestion(asked);
  withTranslation('guide', () => import('#shared/teaching/guidance/wording.ts')).then(
    (loaded) => (wording = loaded),
    // The question stays English, and its next change tries again.
    () => undefined,
  );
  return asked;
}
