import { digest } from '../base/digest.ts';
import { lookUp } from '../base/table.ts';
import { KEPT_QUESTIONS } from './rewordings.ts';

/** Identifies a question within one version of a lesson's results. Rewording a built-in lesson does not change it. */
export function questionKey(version: string | undefined, text: string): string {
  const key = digest(text);
  return lookUp(lookUp(KEPT_QUESTIONS, version ?? '') ?? {}, key) ?? key;
}
