import type { TermId } from '#shared/teaching/terms/terms.ts';
import { t } from './messages.ts';

export function definitionOf(term: TermId): string {
  return t(`definition.${term}`);
}
