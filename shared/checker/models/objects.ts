// The sequential specifications of a counter and a lock, against which the checker replays candidate orders. `apply`
// gets an operation's argument (`value`) and recorded result (`out`), and returns the next state, or null if that
// result is impossible.

import type { Operation } from '../history.ts';
import { tabulate, type SequentialModel } from './machine.ts';

/**
 * A counter that starts at 0. A `take` subtracts an amount, which must be available, and a write sets the counter. If
 * an increment or take returns a number, it is the new value. A read that returns several values is never valid.
 */
export function counterMachine(operations: readonly Operation[]): SequentialModel {
  return tabulate<number>(operations, {
    start: 0,
    textOf: String,
    apply(state, { kind, value, out }) {
      if (kind === 'read') return (out ?? 0) === state ? state : null;
      if (kind === 'write') return value as number;
      if (kind === 'take' && (value as number) > state) return null;
      const next = kind === 'take' ? state - (value as number) : state + (value as number);
      return typeof out === 'number' && out !== next ? null : next;
    },
  });
}

/** The lock's holder (the empty string if it is free), and the last fencing token issued. */
type Lock = { readonly holder: string; readonly token: number };

const FREE = '';

/**
 * A non-reentrant lock that starts free, and that only its holder can release. A result of false means that
 * the lock was held (acquire) or that the client was not the holder (release). Fencing tokens, if returned,
 * must increase with each acquisition.
 */
export function lockMachine(operations: readonly Operation[]): SequentialModel {
  return tabulate<Lock>(operations, {
    start: { holder: FREE, token: -Infinity },
    textOf: ({ holder, token }) => `${token} ${holder}`,
    apply(lock, { kind, client, out }) {
      const { holder, token } = lock;
      if (kind === 'release') {
        if (out === false) return holder === client ? null : lock;
        return holder === client ? { holder: FREE, token } : null;
      }
      if (out === false) return holder === FREE ? null : lock;
      if (holder !== FREE || (typeof out === 'number' && out <= token)) return null;
      return { holder: client, token: typeof out === 'number' ? out : token };
    },
  });
}
