import type { StoredValue } from '../../../sim/operation.ts';
import { describeStored } from '../../common/store-words.ts';

export const ERRORS = {
  held: 'refused: the seat is held for another customer',
  unconfirmed: 'refused: the seat could not be confirmed',
} as const;

export function takenBy(owner: StoredValue): string {
  return `taken by ${describeStored(owner)}`;
}
