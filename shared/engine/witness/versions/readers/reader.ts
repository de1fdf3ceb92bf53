import type { Operation } from '#shared/sim/operation.ts';
import type { Input, Output, ProtocolTypes } from '#shared/sim/protocol.ts';

/** A version as a system stores it. Its name is unique within its key. `timestamp`: if that alone orders versions. */
export type StoredVersion = { readonly name: string; readonly timestamp?: number };

/** What a node stores under a key. A copy with several versions has siblings. One object is never used for two keys. */
export type Stored = {
  readonly copies: readonly (readonly StoredVersion[])[];
  readonly hints?: readonly StoredVersion[];
};

/** A replica's finished step. `saves`: whether it changed the node's disk. */
export type Step<P extends ProtocolTypes> = {
  readonly input: Input<P>;
  readonly outputs: readonly Output<P>[];
  readonly saves: boolean;
};

/** Where a reader reports what one node did in a step. It ignores keys that have never been written as a whole. */
export interface NodeReport {
  /** The store's keys that it does not ignore. */
  keys(): string[];
  isWatched(key: string): boolean;
  /** The operation behind a request of the node's own client; undefined unless it writes a whole value. */
  operationOf(requestId: number): string | undefined;
  /** The node forwarded a write under an alias, before the write had its final version. */
  forward(alias: string, operation: string): void;
  forwarded(alias: string): string | undefined;
  /** An operation made a version. If another has made the same one before, it stays the other's. */
  create(key: string, version: StoredVersion, operation: string, isConfirmedByHint?: boolean): void;
  /** The node now stores this. A version that nobody has created yet belongs to `operation`. */
  store(key: string, stored: Stored, operation?: string): void;
  /** The name of the version that the node's first copy had before the step. */
  previous(key: string): string | undefined;
}

/**
 * Reads the versions in one system's states and messages, without changing them. It must understand those of every
 * released engine. A test runs each reader on each of them.
 */
export interface VersionReader<P extends ProtocolTypes = ProtocolTypes> {
  follow(state: P['state'], step: Step<P>, report: NodeReport): void;
  /** The operation for which a driver is waiting on a request. */
  pendingOperation(driver: object, requestId: number): Operation | undefined;
}
