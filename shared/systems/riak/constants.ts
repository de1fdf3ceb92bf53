/** Riak's default intervals and limits. Times are in virtual milliseconds. */

/** `net_tick`: an Erlang node ticks every connection four times in `net_ticktime`, 60 s (Erlang kernel documentation). */
export const TICK_INTERVAL = 15_000;

/** A connection counts as broken after this many silent ticks, which is 45 to 75 s after it really broke. */
export const SILENT_TICKS = 4;

/** How often a node tries to reconnect to lost peers (riak_core_node_watcher, gossip_interval). */
export const RECONNECT_INTERVAL = 60_000;

/** The timeout of a request (riak_kv.schema: 60 s). */
export const REQUEST_TIMEOUT = 60_000;

/** How long a node that forwards a write waits for the coordinator's acknowledgement (riak_kv_put_fsm). */
export const COORDINATOR_TIMEOUT = 3000;

/** How often a node with data to hand off checks whether it can (riak_core vnode_management_timer). */
export const HANDOFF_CHECK_INTERVAL = 10_000;

/** Roughly how long a fallback vnode waits after a write to hand off (riak_core vnode_inactivity_timeout). */
export const HANDOFF_IDLE = 60_000;

/** The most keys in one handoff message. */
export const HANDOFF_BATCH = 32;

/** How often active anti-entropy begins an exchange (riak_kv anti_entropy_tick). */
export const EXCHANGE_INTERVAL = 15_000;

/** A write that would leave more siblings fails (riak_kv max_siblings). */
export const SIBLINGS_MAX = 100;

/** How long Erlang tries to connect to a node that does not answer (`net_setuptime`). */
export const SETUP_TIME = 7000;

/** How often a node gossips its ring, and the claimant checks for work (riak_core gossip_limit, claimant_tick). */
export const GOSSIP_INTERVAL = 10_000;

/** How many rings a node may send down the gossip tree per interval (riak_core gossip_limit, {45, 10000}). */
export const GOSSIP_LIMIT = 45;

/** How many pending transfers are considered at each check (riak_core forced_ownership_handoff). */
export const FORCED_TRANSFERS = 8;

/** How many ownership transfers a node sends concurrently (riak_core handoff_concurrency, `transfer_limit`). */
export const TRANSFER_LIMIT = 2;
