/**
 * Timeouts and limits, in virtual milliseconds. The paper gives only two times: membership gossip once a
 * second (DeCandia et al. 2007 §4.8) and a 99.9th percentile of 300 ms (§2.2). The others are ours, chosen so
 * that a coordinator responds within about two seconds whatever has failed.
 */

/** How long a read or write waits for a peer before marking it down and trying the next. */
export const PEER_TIMEOUT_MS = 300;

/** How long a finished write waits for nodes that timed out. If an owner answers, its hint can be dropped. */
export const LATE_ACK_WAIT_MS = 1000;

/** The maximum rounds of contacting replicas, and the maximum coordinators tried. Either takes up to 1.5 s. */
export const ROUNDS_MAX = 5;

/** How long a forwarding node waits for the outcome after a coordinator has accepted the write. */
export const OUTCOME_TIMEOUT_MS = (ROUNDS_MAX + 1) * PEER_TIMEOUT_MS;

/** The interval for probing peers that are marked down, and for delivering hints. */
export const TICK_MS = 1000;

/** The maximum number of peers probed per tick. Further ones are probed in rotation. */
export const PROBES_PER_TICK = 8;

/** The maximum number of hints sent to one owner at a time, so that a recovering node is not flooded. */
export const HINTS_PER_TICK = 16;

/** The interval between Merkle tree comparisons with a random other owner. */
export const ANTI_ENTROPY_MS = 5000;

/** The interval for membership gossip (§4.8.1). */
export const GOSSIP_MS = 1000;

/** The maximum number of coordinators in a new version's vector: "a threshold (say 10)" (§4.4). */
export const VECTOR_MAX = 10;
