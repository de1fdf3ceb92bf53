import type { StepEnvironment, Config } from './protocol.ts';
import type { NodeId, Operation, Outcome } from './operation.ts';

// The interface that every simulated system implements for its client library. Like a replica (protocol.ts), a driver
// is a deterministic state machine: it turns a user's operation into requests, and their replies into an outcome.

/** The types of one driver; request and reply are its protocol's. */
export interface DriverTypes {
  readonly knobs: object;
  readonly state: object;
  readonly timer: string;
  readonly request: object;
  readonly reply: object;
}

export type DriverInput<D extends DriverTypes> =
  | { readonly kind: 'start' }
  | { readonly kind: 'operation'; readonly operation: Operation }
  | { readonly kind: 'reply'; readonly from: NodeId; readonly id: number; readonly reply: D['reply'] }
  | { readonly kind: 'timer'; readonly timer: D['timer'] }
  /**
   * The server process at `from` died. `refused`: the ID of a request to the local server that was refused because the
   * server is down.
   */
  | { readonly kind: 'disconnected'; readonly from: NodeId; readonly refused?: number };

export type DriverOutput<D extends DriverTypes> =
  /** Sends a request to a replica: instantly to the driver's own node (unless it is paused), else over the network. */
  | { readonly kind: 'request'; readonly to: NodeId; readonly id: number; readonly request: D['request'] }
  /** Ends an operation. */
  | { readonly kind: 'finish'; readonly id: string; readonly outcome: Outcome }
  | { readonly kind: 'set-timer'; readonly timer: D['timer']; readonly after: number }
  | { readonly kind: 'cancel-timer'; readonly timer: D['timer'] };

/**
 * A system's client library, which every simulated node runs beside its replica. It decides which replica to contact,
 * how long to wait, what to retry and which error to report. It loses its state in a crash, unless it outlives its
 * server.
 */
export interface Driver<D extends DriverTypes = DriverTypes> {
  init(config: Config<D['knobs']>): D['state'];
  step(state: D['state'], input: DriverInput<D>, env: StepEnvironment): DriverOutput<D>[];
  /**
   * Whether the client keeps running when only its local server dies. It then gets a `disconnected` input, and another
   * for each refused request. Other clients die with the server.
   */
  readonly outlivesServer?: boolean;
  /** The literal error for an operation submitted to a node that is down. The operation had no effect. */
  readonly refused: (node: NodeId) => string;
  /** The literal error for an operation in progress when its node crashed. The outcome is unknown. */
  readonly interrupted: string;
  describeRequest(request: D['request']): string;
  describeReply(reply: D['reply']): string;
}
