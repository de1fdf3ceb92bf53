import type { Bars } from './bars.ts';
import type { Chunk } from './chunk.ts';

/** Supplies a diagram's run: either a recording that is replayed on demand, or a live class. */
export interface Source {
  /** The part of the run that can be shown: from when, and until when. Virtual milliseconds. */
  readonly begin: number;
  readonly end: number;
  /** The run goes on. */
  readonly isGrowing: boolean;
  readonly bars: Bars;
  /** All of the wanted window is known. */
  readonly isWhole: boolean;
  /** More happens in the wanted window than can be kept. */
  readonly isOverfull: boolean;
  /** Why the run cannot be known further; null as long as it can. */
  readonly failure: string | null;
  /** Says what part of the run is looked at, virtual milliseconds. */
  want(from: number, until: number): void;
  /** The chunks there are that touch a window, in order. */
  chunks(from: number, until: number): Chunk[];
  /** Works out what is missing, until tired. True when there is more to see than before. */
  work(isOutOfTime: () => boolean): boolean;
}
