/* The account's vocabulary. Phones read it in stored results, and must not load the analysis for that. */

/**
 * `complete`: the nodes fall into sides between which nothing passes. `one-way`: some link works in one direction only.
 * `partial`: links are cut, but every node is still connected to every other through a third.
 */
export const PARTITION_KINDS = ['partial', 'one-way', 'complete'] as const;

/** `partly-cut`: only between some of the nodes, or only for one kind of message. */
export const LINK_STATES = ['up', 'cut', 'partly-cut', 'flapping', 'lossy', 'slow'] as const;

/** Why requests at a node are not served, or not all of them. */
export const OBSTACLES = [
  'down',
  'no-majority',
  'no-route-to-leader',
  'no-route-to-owner',
  'too-few-replicas',
  'electing',
] as const;
