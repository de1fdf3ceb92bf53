import { t } from './messages.ts';

/** Adds to a message that work is left, if any is. */
export function withUnfinished(message: string, count: number): string {
  return count === 0 ? message : `${message} ${t('unfinished', { count })}`;
}
