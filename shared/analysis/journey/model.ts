import type { Table } from '#shared/base/table.ts';
import type { NodeId, OperationRecord, StoredValue } from '#shared/sim/operation.ts';
import type { Fate } from '../fates/model.ts';
import type { Hubs } from '../hubs.ts';
import type { GroupLink } from '../network/links.ts';
import type { Reason } from '../review/model.ts';
import type { Takeover } from './route.ts';

/* A journey is what happened to one request and its key, in a few steps. It is plain data, which pages word and draw. */

export const STEPS_MAX = 7;

/** The request that is followed, or the one that it competed with. */
export type Role = 'own' | 'rival';

/** Before the journey's requests, between them, or after them. */
export type WriteOrder = 'earlier' | 'other' | 'later';

/** What a node holds under the key. */
export type Version = {
  readonly values: readonly StoredValue[];
  /** For each value, the node whose request wrote it, if that is known. A list of several items has none. */
  readonly authors: readonly (NodeId | null)[];
  /** For each value, whether one of the journey's two requests wrote it, or changed it if it is a list. */
  readonly isFollowed: readonly boolean[];
  /** For each value from another request, when that was sent. Null if it is not known which request that was. */
  readonly orders: readonly (WriteOrder | null)[];
  /** By the writer's own clock, in systems where the later one wins. */
  readonly timestamp?: number;
  /** On etcd: the position of the log entry that wrote it, for a followed write and for a reservation. */
  readonly logIndex?: number;
};

/** Copies and hints are indexes into `Journey.versions`. A node that does not store the key has no `copy`. */
export type NodeState = {
  readonly copy?: number;
  readonly hint?: number;
  /** Its copy of the key that a transfer goes to. */
  readonly destinationCopy?: number;
  /** Its copy has the followed write. */
  readonly hasWrite?: true;
  readonly leads?: true;
  readonly isDown?: true;
  /** It is cut off from all others, also in its own group. */
  readonly isIsolated?: true;
  /** How far its clock is ahead. Negative if it is behind, and missing if it is right. */
  readonly clockOffsetMs?: number;
};

/** A message. Those of one `wave` were sent at about the same time. */
export type Hop = {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: 'data' | 'answer' | 'refusal';
  readonly isStopped: boolean;
  readonly wave: number;
};

/** A TCP connection that carries nothing although its link is up. `isOneWay`: the way back is cut. */
export type Stall = Pick<Hop, 'from' | 'to'> & {
  readonly isOneWay: boolean;
  /** How many more of the request's connections are stalled. */
  readonly others?: number;
};

/** How a copy came to change. `catch-up`: by ordinary replication. */
export type Transfer = 'rollback' | 'handoff' | 'read-repair' | 'anti-entropy' | 'catch-up';

/** `unchecked`: one read of this key does not show whether it is right. */
export type ReadVerdict = 'fresh' | 'stale' | 'siblings' | 'overcounted' | 'dirty' | 'unchecked';

/**
 * Why the copies that answered a stale read did not return the newer write: they `lacked` it, one `withheld` it because
 * no majority had it, it `arrived` while the answer was under way, or they had stored it and `discarded` it since.
 */
export type StaleCause = 'lacked' | 'withheld' | 'arrived' | 'discarded';

/** How a journey ends: with a write's fate, or the verdict on a read. */
export type Ending =
  | { readonly kind: Exclude<Fate, 'lost'> }
  | { readonly kind: 'read'; readonly verdict: ReadVerdict }
  /** `sources`: the nodes whose copies gave the answer. */
  | { readonly kind: 'stale'; readonly cause: StaleCause; readonly sources: readonly NodeId[] }
  /** The leader already had its value, and skipped it. */
  | { readonly kind: 'unchanged' }
  /** It was confirmed, but no copy was ever seen to have it. */
  | { readonly kind: 'superseded' }
  /** It was not confirmed, and no copy was ever seen to have it. */
  | { readonly kind: 'never-stored' }
  /** It was not confirmed, and reached its first copy this long after its error. */
  | { readonly kind: 'late'; readonly delayMs: number }
  /** It was not confirmed. The `holders` stored it all the same, and none has it any more. */
  | { readonly kind: 'undone'; readonly by: 'rollback' | 'overwrite'; readonly holders: readonly NodeId[] }
  /** Some copy holds it beside its rival. `isOlderThanSecond`: the first of the two had a sibling before the second was sent. */
  | { readonly kind: 'siblings'; readonly isOlderThanSecond?: true }
  /** `rule`: what decided against it. `merge`: a later transfer chose between its balance and a sibling. */
  | {
      readonly kind: 'lost';
      readonly rule: 'rollback' | 'merge' | 'other';
      /** The nodes that stored it, if other writes overwrote it on all of them. */
      readonly overwrittenOn?: readonly NodeId[];
      /** Writes that were sent before it arrived after it, and overwrote it. */
      readonly isByOlder?: true;
      /** It changed a list, a set or a sum, and conflicting versions of that were merged afterwards. */
      readonly isMerged?: true;
      /** Another node made an equal edit, in a system that gives equal edits one revision. */
      readonly isRevisionShared?: true;
    }
  | {
      readonly kind: 'lost';
      readonly rule: 'timestamp';
      readonly timestamps: Readonly<Record<Role, number>>;
    };

/**
 * What became of a transfer's debit or credit by the end of the round. It is `kept` in every copy's balance, in some of
 * them (`partial`), or `lost` from all. `stored`: it took effect, and no more can be told. `unseen`: no copy ever had it.
 */
export type Half = {
  readonly key: string;
  readonly outcome: 'kept' | 'partial' | 'lost' | 'stored' | 'unseen' | 'unknown';
};

/**
 * Why some details of a request cannot be known. `attempts`: its client sent the store several requests for it, as a
 * retry or as the parts of a transfer, so a count of answers may be that of another attempt. `overlap`: its client had
 * another transfer under way on one of its accounts. `origin`: a copy has its value, and it is not certain who wrote that.
 */
export type Doubt = 'attempts' | 'overlap' | 'origin';

/** A write gave way to one that was not newer, through a skewed clock or a tie of equal timestamps. */
export type Outranking = {
  /** The node whose request won. */
  readonly by: NodeId;
  readonly timestamps: { readonly winner: number; readonly loser: number };
  /** The skewed clock that gave the earlier write the later timestamp. A negative offset is behind. */
  readonly clock?: { readonly node: NodeId; readonly offsetMs: number };
};

/** The confirmed checkouts of a stock. `opening` and `amount` are in the units that the key stores. */
export type Sales = {
  readonly opening: number;
  /** Only the groups that sold something. */
  readonly groups: readonly { readonly name: string; readonly count: number; readonly amount: number }[];
  /** The group whose count the copies kept, where they dropped those of all the others. */
  readonly keptGroup: string | null;
};

/** A fault that has ended, and how long ago. `nodes`: those that were down; empty for a cut. */
export type PastFault = { readonly nodes: readonly NodeId[]; readonly agoMs: number };

/** How a request got past a node that its message did not reach: by turning to `next`, which may be the same node again. */
export type Detour = { readonly silent: NodeId; readonly next: NodeId };

export type StepEvent =
  /** The cluster before the request. `past`: the faults whose effects the request may still have met. */
  | { readonly kind: 'start'; readonly past?: readonly PastFault[] }
  /** The network or a node fails after the request was sent. `reason`: what holds the request up from then on. */
  | { readonly kind: 'fault'; readonly reason?: Reason }
  /** `promotion`: a replica makes itself the leader, in a system that may do so without an election. */
  | { readonly kind: 'takeover'; readonly by: Takeover['kind'] | 'promotion'; readonly node: NodeId }
  /** A request is sent. If it is answered at once, the step includes the answer. */
  | {
      readonly kind: 'request';
      readonly of: Role;
      readonly isAnswered: boolean;
      readonly reason: Reason;
      readonly stalled?: Stall;
      /** It is a write of the value that the leader already had. */
      readonly isSkipped?: true;
      /** It is a write, and is still reading the key. */
      readonly hasOnlyRead?: true;
      /** It is running its usual course just before a fault, so its rule's count is only a snapshot. */
      readonly isUndisturbed?: true;
      /** Some of its messages are still on a slow link. */
      readonly isUnderWay?: true;
      /** It has sent nothing, and its client is still waiting for an earlier request. */
      readonly isBehindAnother?: true;
      /** The nodes to which its client handed it in turn, if there were several. */
      readonly attempts?: readonly NodeId[];
      /** The nodes that were asked for it and have not answered, because a message was stopped. */
      readonly unanswered?: readonly NodeId[];
    }
  /** A request that had to wait is answered. `isRetried`: it is confirmed although a first attempt was rolled back. */
  | {
      readonly kind: 'answer';
      readonly reason: Reason;
      readonly missedNewLeader: boolean;
      readonly isRetried: boolean;
      readonly detour?: Detour;
      readonly attempts?: readonly NodeId[];
      /** Only for an error: the nodes that were asked for it and never answered, because a message was stopped. */
      readonly unanswered?: readonly NodeId[];
      /** What held it up longest, if it was served in the end. */
      readonly obstacle?: Reason;
      /** What held it up at the end, if it failed after a repair. */
      readonly lastObstacle?: Reason;
      /** These nodes stored the write while it waited, and have another by now. */
      readonly replacedOn?: readonly NodeId[];
      /** These nodes got the write from another client's read repair while it waited. */
      readonly repairedOn?: readonly NodeId[];
      /** It failed after a repair, since which none of its messages was sent. */
      readonly isNotResent?: true;
    }
  | { readonly kind: 'hints'; readonly of: Role; readonly holders: readonly NodeId[] }
  /** The faults end, or the copies meet, or both. */
  | {
      readonly kind: 'recovery';
      readonly isRepair: boolean;
      readonly transfer: Transfer | null;
      /** The nodes whose copies the transfer has changed in this step's picture. */
      readonly updated: readonly NodeId[];
      /** The transfer began this long after the repair. */
      readonly afterMs: number;
      /** The request goes on waiting, because this connection has not yet recovered. */
      readonly stalled?: Stall;
      /** A node has restarted without its data, and others have copied that. */
      readonly isWipe?: true;
      /** The write's hints were delivered this long after the step, if something else updated the copies. */
      readonly handoffAfterMs?: number;
      /** No copy takes the write from its hints. */
      readonly isHandoffTooLate?: true;
    }
  /** `reason`: what a request that never got an answer was waiting for at the end. */
  | {
      readonly kind: 'ending';
      readonly ending: Ending;
      /** Only for a transfer that may have changed something: its debit and its credit. */
      readonly halves?: readonly Half[];
      /** The write that a stale read missed does not last. */
      readonly isRivalLost?: true;
      readonly reason?: Reason;
      readonly isNotResent?: true;
      /** It is a write that changed nothing, because it got no further than reading the key. */
      readonly hasOnlyRead?: true;
      /** Only writes that were sent after its confirmation have taken its place. */
      readonly isReplacedByNewer?: true;
      /** How the followed write lost by its timestamp, or the write that a stale read missed. */
      readonly outranked?: Outranking;
      /** It changed a number and is lost with the later changes that built on it. It never met its rival itself. */
      readonly isBuiltOn?: true;
      /** Only for a confirmed checkout of a stock that was oversold, or lost a sale, while all its sellers' groups were cut apart. */
      readonly sales?: Sales;
    };

export type JourneyStep = {
  readonly event: StepEvent;
  /** The moment that it shows, in virtual milliseconds. */
  readonly at: number;
  /** The links that are not healthy, apart from those of isolated nodes. */
  readonly links: readonly GroupLink[];
  /** A cut is in force, if only inside a group. */
  readonly isCut: boolean;
  /** The first node that is cut off from all others. For a group's only node, `links` says that instead. */
  readonly isolated: NodeId | null;
  /** A write other than the two requests has been confirmed since the step before. */
  readonly hasOtherWrites?: true;
  readonly nodes: Readonly<Table<NodeState>>;
  readonly hops: readonly Hop[];
};

export type Journey = {
  /** The ID of the system that stores the key. */
  readonly system: string;
  readonly requests: { readonly own: OperationRecord; readonly rival: OperationRecord | null };
  /** A large group has only some of its `size` nodes here. */
  readonly groups: readonly {
    readonly name: string;
    readonly size: number;
    readonly nodes: readonly NodeId[];
  }[];
  readonly hubs: Hubs | null;
  /** The nodes on which the system places the key; null if it has no fixed ones. */
  readonly owners: readonly NodeId[] | null;
  /** Where each region replicates the key by itself: the replicas in each. */
  readonly regions?: readonly (readonly NodeId[])[];
  /** Where some members have no vote: those among the nodes shown. */
  readonly nonVoters?: readonly NodeId[];
  /** The members that vote, but store nothing. */
  readonly arbiters?: readonly NodeId[];
  /** From when a write other than the two requests may show in the copies; null if there is none. */
  readonly otherWritesFrom: number | null;
  /** If there is any, the journey has the plain form: it leaves out what would have to be inferred. */
  readonly doubts?: readonly Doubt[];
  readonly versions: readonly Version[];
  readonly steps: readonly JourneyStep[];
};
