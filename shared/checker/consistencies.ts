// The models' names, for schemas and pages that do not load the checker.

/** The session guarantees of Terry et al., "Session guarantees for weakly consistent replicated data", PDIS 1994. */
export const GUARANTEES = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
] as const;
export type Guarantee = (typeof GUARANTEES)[number];

/** The consistency models that can be checked, roughly from strongest to weakest. */
export const CONSISTENCIES = [
  'linearizable',
  'sequential',
  'causal-convergence',
  'causal',
  ...GUARANTEES,
  'bounded-staleness',
  'eventual',
] as const;
export type Consistency = (typeof CONSISTENCIES)[number];
