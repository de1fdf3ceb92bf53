// Finds operations of a history file whose `value` or `out` the models would ignore or have to guess at.

import { canonicalText, HistoryError, type History, type Operation } from './history.ts';
import { isLongNumber } from './formats/numbers.ts';

/** Throws HistoryError for the first ambiguous operation, because a verdict on either meaning would be a guess. */
export function refuseAmbiguities({ operations }: History): void {
  for (const operation of operations.toSorted((a, b) => a.at - b.at)) {
    const problem = operation.line.status === 'ok' ? ambiguityOf(operation) : null;
    if (problem !== null) throw new HistoryError(operation.at, problem);
  }
}

function ambiguityOf({ kind, line: { op, value, out } }: Operation): string | null {
  const wrongOut = (expected: string): string =>
    `the out of ${op} must be ${expected}, not ${canonicalText(out).slice(0, 60)}`;
  const isBoolean = typeof out === 'boolean';
  switch (kind) {
    case 'read':
      return value === null || canonicalText(value) === canonicalText(out)
        ? null
        : `value and out differ: put the result of ${op} in out, and leave value null`;
    case 'cas':
      return op !== 'cas' || isBoolean
        ? null
        : `${wrongOut('true or false')}; if the outcome is not known, write "status": "unknown"`;
    case 'contains':
      return isBoolean ? null : wrongOut('true or false');
    case 'remove':
    case 'release':
    case 'transfer':
      return isBoolean || out === null ? null : wrongOut('true, false or null');
    case 'acquire':
      if (isLongNumber(out)) return 'the fencing token has too many digits to compare exactly';
      return isBoolean || out === null || typeof out === 'number'
        ? null
        : wrongOut('true, false, null or a fencing token');
    case 'increment':
    case 'take':
      if (out === false) return refusedOrNot(op);
      return out === null || out === true || typeof out === 'number'
        ? null
        : wrongOut('the new value or null');
    case 'write':
    case 'claim':
    case 'append':
    case 'add':
    case 'open':
      return out === false ? refusedOrNot(op) : null;
    case 'transact':
      return null;
  }
}

function refusedOrNot(op: string): string {
  return `${op} is ok, but its out is false: write "status": "fail" if it had no effect, or else "out": null`;
}
