import type { Headline } from '#shared/analysis/situation.ts';

/** The colour of each headline, by the outcome that it is akin to. */
export const headlineTones: Readonly<Record<Headline, 'ok' | 'info' | 'fail'>> = {
  quorum: 'ok',
  serving: 'ok',
  electing: 'info',
  partly: 'info',
  healing: 'info',
  conflicts: 'info',
  'no-quorum': 'fail',
  down: 'fail',
  'split-brain': 'fail',
};
