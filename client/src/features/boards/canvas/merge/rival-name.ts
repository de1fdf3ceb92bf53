import type { RivalView } from '#shared/wire/cell-merge.ts';
import { t } from './messages.ts';

/** Where a name is not shown, the node stands for the student. */
export function rivalName({ name, node, isBot }: RivalView): string {
  return isBot ? t('bot', { node }) : (name ?? node);
}
