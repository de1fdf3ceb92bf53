import { keysOf, lookUp, type Table } from '../../base/table.ts';
import type { Driver, DriverInput, DriverShape } from '../../sim/driver.ts';
import type { NodeId, Outcome } from '../../sim/operation.ts';

type Disconnected = Extract<DriverInput<DriverShape>, { kind: 'disconnected' }>;

/** The outcome of a request that the local server did not answer. */
export type Unanswered<Pending> = {
  readonly pending: Pending;
  readonly outcome: Exclude<Outcome, { class: 'ok' }>;
};

/**
 * Removes and returns the requests in `pending` (keyed by request ID) that end because a single-server client's server
 * has died. A refused request certainly had no effect; the outcome of one in progress is unknown.
 */
export function takeUnanswered<Pending>(
  pending: Table<Pending>,
  { from, refused }: Disconnected,
  self: NodeId,
  client: Pick<Driver, 'refused' | 'interrupted'>,
): Unanswered<Pending>[] {
  // This client connects only to its local server.
  if (from !== self) return [];
  const ids = refused === undefined ? keysOf(pending) : [String(refused)];
  return ids.flatMap((id) => {
    const request = lookUp(pending, id);
    if (request === undefined) return [];
    delete pending[id];
    const outcome =
      refused === undefined
        ? ({ class: 'info', error: client.interrupted } as const)
        : ({ class: 'fail', error: client.refused(self) } as const);
    return [{ pending: request, outcome }];
  });
}
