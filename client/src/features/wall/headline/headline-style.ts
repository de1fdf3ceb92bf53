import type { Headline } from '#shared/analysis/situation.ts';

/**
 * The wall's label for one of many clusters: how its writes ended if that is informative, worst first, or else its
 * current state.
 */
export type ClusterOutcome =
  | 'lost'
  | 'conflicts'
  | 'split-brain'
  | 'refused'
  | 'unanswered'
  | 'no-quorum'
  | 'ok'
  | 'ready'
  | 'unseen';

/** Good, bad, or neither: the colours of outcomes. */
export type Tone = 'ok' | 'fail' | 'info';

/** Signs in a square from -10 to 10; told apart without colour. */
export const SIGNS: Readonly<Record<Headline | 'cut', string>> = {
  quorum: 'M-8 0L-3 6L8 -6',
  serving: 'M-8 0L-3 6L8 -6',
  partly: 'M-8 0H8M0 -8V8',
  electing: 'M-6 -4Q0 -12 6 -4Q6 0 0 2V4M0 8V8.5',
  healing: 'M8 -2A8 8 0 1 0 6 5M8 -8V-2H2',
  conflicts: 'M0 9V2L-7 -6M0 2L7 -6M-7 0V-7H0M7 0V-7H0',
  'no-quorum': 'M-7 -7L7 7M7 -7L-7 7',
  'split-brain': 'M-3 -9A9 9 0 0 0 -3 9ZM3 -9A9 9 0 0 1 3 9Z',
  down: 'M-8 0H8',
  /** Some can write and some cannot. */
  cut: 'M-9 -8V8M9 -8V8M-4 -5L4 5M4 -5L-4 5',
};
