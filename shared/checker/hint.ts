import { hasReturned, type Model, type Operation } from './history.ts';
import { machineFor } from './models/index.ts';
import { REFUSED } from './models/machine.ts';

/**
 * Tries the order that the store itself reports (`order`, such as a revision). True proves that the history
 * is linearizable; false proves nothing. A read is placed after the write with the same number.
 */
export function followHint(model: Model, operations: readonly Operation[]): boolean {
  const hinted = operations.filter(({ line }) => line.order !== undefined);
  if (hinted.length === 0 || operations.some((each) => hasReturned(each) && each.line.order === undefined))
    return false;
  const sorted = [...hinted].sort(
    (a, b) =>
      (a.line.order ?? 0) - (b.line.order ?? 0) ||
      Number(a.kind === 'read') - Number(b.kind === 'read') ||
      a.call - b.call,
  );
  return respectsRealTime(sorted) && isAccepted(model, sorted);
}

/** True if the order respects real time: no operation is placed after one that began after it returned. */
function respectsRealTime(order: readonly Operation[]): boolean {
  let latestCall = -Infinity;
  return order.every(({ call, ret }) => {
    latestCall = Math.max(latestCall, call);
    return ret >= latestCall;
  });
}

function isAccepted(model: Model, order: readonly Operation[]): boolean {
  const machine = machineFor(model, order);
  let state = machine.start;
  return order.every((_, index) => (state = machine.step(state, index)) !== REFUSED);
}
