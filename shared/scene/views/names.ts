import { t } from './messages.ts';

export function joinWithAnd([first = '', ...others]: readonly string[]): string {
  return others.reduce((joined, second) => t('and', { first: joined, second }), first);
}
