/** The settings of a simulated MongoDB replica set. Their defaults and ranges are in mongodb.ts. */
export type MongoKnobs = {
  /** A secondary runs for election after this long without a primary. A primary without a majority steps down. */
  readonly electionTimeoutMillis: number;
  /** Allow secondaries to sync from other secondaries. */
  readonly chaining: boolean;
  /** How many members, counted from the end of the list, are arbiters. */
  readonly arbiters: number;
  /** The priority of the first member; the others have 1. */
  readonly priority: number;
  /** How long a new primary may catch up before it accepts writes, or -1 for no limit. */
  readonly catchUpTimeoutMillis: number;
};
