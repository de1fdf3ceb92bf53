import type { Table } from '#shared/base/table.ts';
import type { WriteSnapshot } from '../api.ts';

/** The index of a `change` entry in the log, or `NONE`. */
export type ChangeId = number;

/** The empty history. */
export const NONE: ChangeId = -1;

/**
 * A key got new content. `parent` is the copy's change before this one, of any key. `previous` is the change whose
 * content this one built on. Without an operation, the key was only copied or moved: it has the history of `previous`.
 */
export type ChangeEntry = readonly [
  kind: 'change',
  parent: ChangeId,
  previous: ChangeId,
  key: string,
  operation: string | null,
  position: string | null,
];

/** One observation. Entries are tuples because every checkpoint and every late screen gets them all. */
export type LogEntry =
  | ChangeEntry
  /** A client sent a write. `ticket` is what the servers know it by. */
  | readonly [kind: 'request', ticket: string, key: string, operation: string]
  /** A write succeeded without changing what it found. */
  | readonly [kind: 'no-op', found: ChangeId, key: string, operation: string]
  /** A position that was reached without a change, such as the start of a new primary's term. */
  | readonly [kind: 'alias', change: ChangeId, position: string]
  /** A deleted key's history goes to the next owner of its hash slot, although no message carries it. */
  | readonly [kind: 'handover', change: ChangeId, key: string]
  /** A copy gave up its last changes, at a virtual time. */
  | readonly [kind: 'discard', from: ChangeId, to: ChangeId, at: number];

/** A node's last change in memory, and on its disk. */
export type Heads = readonly [memory: ChangeId, disk: ChangeId];

/** The index of a `version` entry in the log of versions. */
export type VersionId = number;

/** The versions in a copy that has several. */
export type Siblings = readonly VersionId[];

/** One observation of a key whose versions are watched. Times are virtual. */
export type VersionEntry =
  /** A server took a write. During a partition, the last two fields name its side. */
  | readonly [
      kind: 'write',
      key: string,
      operation: string,
      at: number,
      partition: string | null,
      first: string | null,
    ]
  /** A node forwarded a write under an alias. */
  | readonly [kind: 'forward', alias: string, operation: string]
  /** A version appeared. `Version` explains the fields. */
  | readonly [
      kind: 'version',
      key: string,
      name: string,
      operation: string | null,
      timestamp: number | null,
      isConfirmedByHint: boolean,
    ]
  /** A version, or a set of siblings, gained its first holder or lost its last. */
  | readonly [
      kind: 'held',
      key: string,
      at: number,
      held: readonly VersionId[],
      siblings: readonly Siblings[],
    ];

/**
 * The versions of a key in a node's copies, the sets of siblings among them, and the versions in its hints. Checkpoints
 * store it as this array.
 */
export type Holding = readonly [
  copies: readonly VersionId[],
  siblings: readonly Siblings[],
  hints: readonly VersionId[],
];

/** `holdings` is by key and node. */
export type VersionState = {
  readonly log: readonly VersionEntry[];
  readonly holdings: Readonly<Table<Readonly<Table<Holding>>>>;
};

/** `position`: how many operations had been sent. */
export type LossSnapshot = Omit<WriteSnapshot, 'side'>;

/** A stored version's digest, and how many operations had been sent when it first appeared. */
export type FirstSeen = readonly [version: string, sent: number];

/** `firstSeen` has the latest versions of each key. */
export type LossState = {
  readonly snapshots: readonly LossSnapshot[];
  readonly firstSeen: Readonly<Table<readonly FirstSeen[]>>;
};

/**
 * What a witness has seen, as plain data. `heads` is by store and node. The logs and the snapshots only ever grow.
 * `versions` is absent if no store needs it, and `losses` before the first fault that `canLoseValues`.
 */
export type WitnessState = {
  readonly log: readonly LogEntry[];
  readonly heads: Readonly<Table<Heads>>;
  readonly versions?: VersionState;
  readonly losses?: LossState;
};

/** A witness at one time, without its logs. They only grow, so a later witness of the same run has them. */
export type WitnessMark = {
  readonly length: number;
  readonly heads: WitnessState['heads'];
  readonly versions: { readonly length: number; readonly holdings: VersionState['holdings'] } | undefined;
  readonly losses: { readonly length: number; readonly firstSeen: LossState['firstSeen'] } | undefined;
};

export function markOf({ log, heads, versions, losses }: WitnessState): WitnessMark {
  return {
    length: log.length,
    heads,
    versions: versions && { length: versions.log.length, holdings: versions.holdings },
    losses: losses && { length: losses.snapshots.length, firstSeen: losses.firstSeen },
  };
}

/** The witness at a mark, with logs of its own. `later` is the witness then, or at any later time. */
export function witnessAt(
  { length, heads, versions, losses }: WitnessMark,
  later: WitnessState,
): WitnessState {
  return {
    log: later.log.slice(0, length),
    heads,
    ...(versions &&
      later.versions && {
        versions: { log: later.versions.log.slice(0, versions.length), holdings: versions.holdings },
      }),
    ...(losses &&
      later.losses && {
        losses: { snapshots: later.losses.snapshots.slice(0, losses.length), firstSeen: losses.firstSeen },
      }),
  };
}
