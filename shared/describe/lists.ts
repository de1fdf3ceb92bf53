import { formatList } from '../text/lists.ts';
import { t } from './messages.ts';

/** `A`, `A and B`, `A, B, and C`. Beyond `most` items, the rest are counted: `A, B, and 3 more`. */
export function listText(items: readonly string[], most = Infinity): string {
  const count = items.length - most + 1;
  return formatList(count > 1 ? [...items.slice(0, most - 1), t('more', { count })] : items);
}
