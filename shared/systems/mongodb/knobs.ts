export type MongoKnobs = {
  /**
   * How long a secondary waits to hear from a primary before it stands for election, and how long a primary waits to
   * hear from a majority.
   */
  readonly electionTimeoutMillis: number;
  /** True if secondaries may pull from secondaries. */
  readonly chaining: boolean;
  /** How many of the last members vote and hold no data. */
  readonly arbiters: number;
  /** The priority of the first member; the others have 1. */
  readonly priority: number;
  /** How long a new primary tries to catch up before it takes writes; -1 for no limit. */
  readonly catchUpTimeoutMillis: number;
};
