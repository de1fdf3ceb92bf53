import type { NodeId } from '../../sim/operation.ts';
import type { Ring } from './ring-state.ts';

/**
 * An admin command at this node: `riak admin cluster join`, a request for the claimant (the one node that plans and
 * commits membership changes), or one of the two steps of `riak admin down` (`ping`, then `down`).
 */
export type AdminRequest =
  | { readonly kind: 'join'; readonly to: NodeId }
  | { readonly kind: 'claim'; readonly call: ClaimantCall }
  | { readonly kind: 'ping'; readonly node: NodeId }
  | { readonly kind: 'down'; readonly node: NodeId };

/** An RPC between nodes. Any node answers `ping` and `ring`; the others are for the claimant. */
export type Call = { readonly kind: 'ping' } | { readonly kind: 'ring' } | ClaimantCall;
export type ClaimantCall =
  | { readonly kind: 'leave' | 'remove'; readonly node: NodeId }
  | { readonly kind: 'plan' }
  | { readonly kind: 'commit' };

/** The staged leaves and force-removals, and the planned ring that was last shown. */
export type Staged = {
  readonly leaving: readonly NodeId[];
  readonly removing?: readonly NodeId[];
  readonly plan: Ring | null;
};
