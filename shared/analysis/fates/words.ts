import type { OperationRecord } from '../../sim/operation.ts';
import { quotedRequest } from '../../describe/quotes.ts';
import type { Fate } from './model.ts';

/** A write's fate in a sentence or two, for its phone, the judge and the replay. */
export function fateText(write: OperationRecord, fate: Fate, cause: OperationRecord | undefined): string {
  const request = quotedRequest(write);
  const other = cause === undefined ? 'another write' : `${quotedRequest(cause)} from ${cause.node}`;
  const subject = write.class === 'ok' ? request : `${request} got no confirmation, but took effect. It`;
  switch (fate) {
    case 'kept':
      return `${subject} was kept.`;
    case 'replaced':
      return `${subject} was replaced by ${other}${cause?.class === 'info' && cause.returned !== null ? ', which had got no confirmation' : ''}.`;
    case 'conflicting':
      return `${subject} is stored, but so is a conflicting version${cause === undefined ? '' : ` from ${cause.node}`}.`;
    case 'lost':
      return `${request} was confirmed, then lost. ${lossCause(cause, other)}`;
    case 'not-applied':
      return `${request} was not applied.`;
    case 'unknown':
      return `We can’t tell whether ${request} ${write.class === 'ok' ? 'is still stored' : 'took effect'}.`;
  }
}

function lossCause(cause: OperationRecord | undefined, named: string): string {
  if (cause === undefined) return 'No copy has it.';
  return cause.kind === 'merge' ? 'The merge undid it.' : `The copies kept the version of ${named} instead.`;
}
