import type { Reply, TimedRequest } from '../messages.ts';

/** A client's request on its way from a cache to a member. Clocks differ, so its deadline travels as a duration. */
export type Forward = {
  readonly kind: 'forward';
  readonly id: number;
  readonly request: TimedRequest;
  readonly timeoutMs?: number;
};

/** The member's reply to the forwarded request `id`, which the cache relays to its client. */
export type Answer = { readonly kind: 'answer'; readonly id: number; readonly reply: Reply };

export type ProxyMessage = Forward | Answer;
