import { NAMED_MAX } from '#shared/analysis/narrative/facts.ts';
import { formatList } from '#shared/text/lists.ts';
import { t } from './messages.ts';

/** A few sides by name, or many by their number: `A1 + n5 and B`, `4 sides`. */
export function sidesLabel(names: readonly string[]): string {
  return names.length > NAMED_MAX ? t('sides', { count: names.length }) : formatList(names);
}
