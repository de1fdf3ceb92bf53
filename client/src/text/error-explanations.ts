import { t } from './error-explanations/messages.ts';

/** An explanation from a system's error table, in the page's language. Null if it has no translation. */
export function translateExplanation(english: string): string | null {
  return t.lookUp(english);
}
