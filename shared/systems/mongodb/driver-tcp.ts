/**
 * TCP retransmission between a MongoDB driver and a member. After the first attempts the delay about doubles (RFC
 * 6298), so after a partition heals, an open connection can stay silent as long again, up to RTO_MAX_MS.
 */

/** An open connection's first retransmission timeout: Linux's minimum of 200 ms plus a short round trip. */
const INITIAL_RTO_MS = 202;
/** A SYN is retransmitted once a second for the first five attempts (tcp_syn_linear_timeouts). */
const SYN_RETRY_MS = 1000;
const SYN_LINEAR_MS = 5 * SYN_RETRY_MS;
/** Linux's TCP_RTO_MAX. */
const RTO_MAX_MS = 120_000;

/** The delay until the next retransmission, after `silence` ms without a reply. `isOpening`: while connecting. */
export function nextRetransmitDelay(silence: number, isOpening = false): number {
  if (isOpening) return silence < SYN_LINEAR_MS ? SYN_RETRY_MS : silence - SYN_LINEAR_MS + 2 * SYN_RETRY_MS;
  // The first two delays are merged, so that a slow link does not cause needless retransmissions.
  return silence === 0 ? 3 * INITIAL_RTO_MS : Math.min(silence + INITIAL_RTO_MS, RTO_MAX_MS);
}
