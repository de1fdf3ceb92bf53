import type { OperationKind, OperationRecord } from '../../../../shared/sim/operation.ts';
import { operationText, valueText } from '../../text/operations.ts';

/** Words for what people ask, as short as a wall wants them. */
export const askWords = {
  what,
  title: 'Latest requests',
  asks: 'asks',
  waits: 'waits',
  watches: 'watches',
  seconds: (count: number): string => `${count} s`,
  /** A read that failed may have timed out: nobody need have refused it. */
  unanswered: 'not answered',
  notApplied: 'not changed',
  ends: { ok: 'saved', fail: 'refused', info: 'outcome unknown', lost: 'lost', gone: 'replaced' },
  /** How success is called where nothing is saved. */
  done: {
    lock: 'has it',
    unlock: 'done',
    reserve: 'booked',
    checkout: 'bought',
    transfer: 'paid',
  } as Readonly<Partial<Record<OperationKind, string>>>,
} as const;

function what(record: OperationRecord): string {
  const { kind, key, value, to } = record;
  const text = valueText(value);
  switch (kind) {
    case 'write':
      return `writes ${text}`;
    case 'add':
      return `adds ${text}`;
    case 'remove':
      return `removes ${text}`;
    case 'read':
      return `reads ${key}`;
    case 'delete':
      return `deletes ${key}`;
    case 'transfer':
      return `pays ${to ?? ''} ${text}`;
    case 'reserve':
      return `books ${key}`;
    case 'checkout':
      return `buys ${key}`;
    case 'like':
      return 'likes';
    case 'post':
    case 'send':
    case 'append':
      return `says ${text}`;
    case 'lock':
      return `wants ${key}`;
    case 'unlock':
      return `returns ${key}`;
    case 'increment':
      return `adds ${value ?? 1} to ${key}`;
    case 'watch':
      return `watches ${key}`;
    default:
      return operationText(record);
  }
}
