import { quotedRequest } from '../narrative/words.ts';
import type { OperationRecord } from '../../sim/operation.ts';

/** Why a write counts as lost. `cause`: the request that was kept in its place. */
export function lossText(write: OperationRecord, cause: OperationRecord | undefined): string {
  const instead =
    cause === undefined
      ? ''
      : ` The copies kept the result of ${quotedRequest(cause)} on ${cause.node} instead.`;
  return `${quotedRequest(write)} on ${write.node} was confirmed and then lost, which could not happen with a single copy.${instead}`;
}
