import type { MissedQuestion } from '#shared/wire/class-overview.ts';
import { t } from './messages.ts';

/** How many got a question wrong, and how the class has done since, if it was asked again. */
export function wrongCountText({ answered, right, again }: MissedQuestion): string {
  const atFirst = { wrong: answered - right, total: answered };
  return again === undefined ? t('wrongCount', atFirst) : t('askedAgain', { ...atFirst, ...again });
}
