import type { Owners } from './owners.ts';

/** For a folder store: one process locks the whole folder, and so owns every class in it. */
export const alone: Owners = {
  take: () => Promise.resolve(true),
  leave: () => Promise.resolve(),
  holds: () => true,
};
