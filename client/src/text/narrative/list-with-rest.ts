import { formatList } from '#shared/text/lists.ts';
import { t } from './messages.ts';

/** Names some of `total` items and counts the rest: `A, B, and 5 more`. */
export function listWithRest(named: readonly string[], total: number): string {
  return formatList(total > named.length ? [...named, t('more', { count: total - named.length })] : named);
}

/** Lists up to `max` items. Beyond that, the last place counts the rest. */
export function listAtMost(items: readonly string[], max: number): string {
  return listWithRest(items.length > max ? items.slice(0, max - 1) : items, items.length);
}
