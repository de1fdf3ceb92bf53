import type { Stored } from '../../../sim/operation.ts';
import { describeStored } from '../../common/store-words.ts';

export const ERRORS = {
  held: 'refused: the seat is held for another customer',
  unconfirmed: 'refused: the seat could not be confirmed',
} as const;

export function takenBy(owner: Stored): string {
  return `taken by ${describeStored(owner)}`;
}
