import * as v from 'valibot';
import type { Board } from '../board.ts';

export type PlainData = {
  readonly state: null;
  readonly view: null;
  readonly ownView: null;
  readonly chapter: never;
  readonly ownChapter: never;
};

/** Free play, on any system and workload. */
export const plainBoard: Board<PlainData> = {
  phases: ['warm-up', 'paint', 'catch-up', 'reveal', 'compare'],
  State: v.null(),
};
