import type { NodeId, Stored, Value } from '../../sim/operation.ts';

/**
 * The commands in the log. `put-if` is the transaction "if the key was last modified at …, then put", `put-if-value`
 * compares the value instead, with null for no such key. `lock` puts a session in the line for a lock.
 */
export type Command =
  | { readonly kind: 'put'; readonly key: string; readonly value: Stored }
  | { readonly kind: 'delete'; readonly key: string }
  | { readonly kind: 'put-if'; readonly key: string; readonly modified: number; readonly value: Stored }
  | { readonly kind: 'put-if-value'; readonly key: string; readonly expected: Value; readonly value: Value }
  | { readonly kind: 'lease-grant'; readonly lease: string; readonly ttl: number }
  | { readonly kind: 'lease-revoke'; readonly lease: string }
  | { readonly kind: 'lock'; readonly key: string; readonly lease: string };

/** A change as a watch sees it; null: the key was deleted. */
export type WatchEvent = { readonly revision: number; readonly value: Stored };

/** The requests of a client to a member. `range` is etcd's read. */
export type Request =
  | Command
  | MemberChange
  | { readonly kind: 'range'; readonly key: string; readonly serializable: boolean }
  /** Asks who leads, as this member has it. */
  | { readonly kind: 'status' }
  | { readonly kind: 'move-leader'; readonly node: NodeId }
  | { readonly kind: 'keep-alive'; readonly lease: string }
  | { readonly kind: 'watch'; readonly key: string; readonly start: number | null }
  | { readonly kind: 'watch-lock'; readonly key: string; readonly lease: string };

/**
 * A request with its client's deadline, which travels with it (gRPC's grpc-timeout, and the reset of its stream): after
 * `until`, by the clock of the client's node, no member starts it. With `requireLeader` (clientv3.WithRequireLeader), a
 * member that knows of no leader refuses it.
 */
export type TimedRequest = Request & { readonly until?: number; readonly requireLeader?: true };

/** The answers of a member. `revision` is the store's, `modified` the key's (0 where there is none). */
export type Reply =
  | { readonly kind: 'range'; readonly value: Stored; readonly modified: number; readonly revision: number }
  | { readonly kind: 'put'; readonly revision: number }
  | { readonly kind: 'delete'; readonly revision: number; readonly deleted: number }
  | { readonly kind: 'put-if'; readonly revision: number; readonly succeeded: boolean }
  | {
      readonly kind: 'put-if-value';
      readonly revision: number;
      readonly succeeded: boolean;
      readonly found: Stored;
    }
  | { readonly kind: 'lease-grant'; readonly revision: number }
  | { readonly kind: 'lease-revoke'; readonly revision: number; readonly found: boolean }
  /** `created`: the revision at which the session came into the line; null when its lease is gone. */
  | { readonly kind: 'lock'; readonly revision: number; readonly created: number | null }
  | { readonly kind: 'kept-alive'; readonly lease: string; readonly found: boolean }
  /** The watch stands, and tells of everything from that revision on. */
  | { readonly kind: 'watching'; readonly from: number }
  | { readonly kind: 'watched'; readonly events: readonly WatchEvent[] }
  | { readonly kind: 'first' }
  | { readonly kind: 'status'; readonly leader: NodeId | null }
  | { readonly kind: 'moved'; readonly leader: NodeId }
  /** The members after a change of them. */
  | { readonly kind: 'members'; readonly nodes: readonly NodeId[] }
  | {
      readonly kind: 'error';
      /** `refused`: no process listens there. */
      readonly code: 'unavailable' | 'deadline-exceeded' | 'failed-precondition' | 'refused';
      readonly error: string;
    };

/**
 * Changes of members in the log: etcd's conf changes, and the name that a new member publishes once it runs. A change
 * counts from the moment at which a member applies it (etcd-io/raft, node.ApplyConfChange).
 */
export type MemberChange =
  | { readonly kind: 'member-add'; readonly node: NodeId; readonly learner: boolean }
  | { readonly kind: 'member-promote' | 'member-remove' | 'member-publish'; readonly node: NodeId };

/** A change on its way into the log. The id names member, incarnation and count, so it is never used twice. */
export type Proposal = { readonly id: string; readonly command: Command | MemberChange };

/** A place in the log. Without a proposal it is the empty entry that begins a leader's term. Never changed. */
export type Entry = { readonly index: number; readonly term: number; readonly proposal: Proposal | null };

/** Messages that carry their sender's term. */
export type TermMessage =
  | {
      readonly kind: 'pre-vote' | 'vote';
      readonly term: number;
      readonly lastIndex: number;
      readonly lastTerm: number;
      /** The leader itself wants it: voters need not have missed it. */
      readonly transfer?: true;
    }
  /** To whom the leader hands over: stand for election. */
  | { readonly kind: 'timeout-now'; readonly term: number }
  | { readonly kind: 'pre-vote-reply' | 'vote-reply'; readonly term: number; readonly granted: boolean }
  | AppendMessage
  | { readonly kind: 'append-reply'; readonly term: number; readonly index: number }
  | {
      readonly kind: 'append-reject';
      readonly term: number;
      /** The place that did not match. */
      readonly index: number;
      /** The last place of the follower's log that may match, and its term. */
      readonly hint: number;
      readonly hintTerm: number;
    }
  /** `context` names the latest read round that waits, 0 for none. */
  | { readonly kind: 'heartbeat'; readonly term: number; readonly commit: number; readonly context: number }
  | { readonly kind: 'heartbeat-reply'; readonly term: number; readonly context: number }
  | { readonly kind: 'read-index-reply'; readonly term: number; readonly id: number; readonly index: number };

export type AppendMessage = {
  readonly kind: 'append';
  readonly term: number;
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
};

/** Forwarded requests belong to no term: whoever leads may take them. */
export type RaftMessage =
  | TermMessage
  | { readonly kind: 'propose'; readonly proposal: Proposal; readonly serial: number }
  /** A change of members that the leader does not take. */
  | { readonly kind: 'refused'; readonly id: string; readonly error: string }
  /** A member on an empty disk asks whether it has run before. Only a peer that knows it has answers. */
  | { readonly kind: 'bootstrap-check' }
  | { readonly kind: 'bootstrapped' }
  /** The receiver was removed by that entry: rafthttp answers 410 Gone. */
  | { readonly kind: 'gone'; readonly index: number }
  /** The answer of a node that was added again since: it is a member by the configuration of that entry. */
  | { readonly kind: 'back'; readonly index: number }
  | { readonly kind: 'read-index'; readonly member: NodeId; readonly id: number }
  /** A client keeps its lease alive, by way of its member. */
  | { readonly kind: 'renew'; readonly lease: string; readonly to: NodeId; readonly request: number }
  | {
      readonly kind: 'renewed';
      readonly lease: string;
      readonly to: NodeId;
      readonly request: number;
      readonly found: boolean;
    };
