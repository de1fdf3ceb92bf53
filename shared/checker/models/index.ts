import type { Model, Operation } from '../history.ts';
import { bankMachine } from './bank.ts';
import type { SequentialModel } from './machine.ts';
import { counterMachine, lockMachine } from './objects.ts';
import { registerMachine } from './register.ts';
import { setMachine } from './set.ts';
import { textMachine } from './text.ts';
import { transactionMachine } from './transactions.ts';

/** Builds the sequential model for the operations on one key. */
export function machineFor(model: Model, operations: readonly Operation[]): SequentialModel {
  switch (model) {
    case 'counter':
      return counterMachine(operations);
    case 'set':
      return setMachine(operations);
    case 'lock':
      return lockMachine(operations);
    case 'bank':
      return bankMachine(operations);
    case 'txn':
      return transactionMachine(operations);
    default:
      return isText(model, operations) ? textMachine(operations) : registerMachine(operations);
  }
}

/** True if the key holds an appendable string or list rather than a register. */
export function isText(model: Model, operations: readonly Operation[]): boolean {
  return model === 'append' || operations.some(({ kind }) => kind === 'append');
}
