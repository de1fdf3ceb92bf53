import type { Statement } from '../rule-statements.ts';
import { t } from './messages.ts';

/** One sentence for each statement. */
export function ruleSentences(statements: readonly Statement[]): string[] {
  return statements.flatMap(({ key, values }) => t.lookUp(key, values) ?? []);
}
