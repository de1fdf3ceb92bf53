import type { Change } from '../copy-history.ts';
import type { StepEvent } from '../model.ts';
import type { SentMessage } from '../observations.ts';

/** `at` orders the steps, and `shownAt` is the moment of the picture. */
export type PlannedStep = {
  readonly event: StepEvent;
  readonly at: number;
  readonly shownAt: number;
  readonly messages: readonly SentMessage[];
  /** The changes of copies that follow from it, in order. They may go on after its picture. */
  readonly changes?: readonly Change[];
};

/** A write has spread as far as it can within this time of its answer. Virtual milliseconds. */
export const SPREAD_MS = 1500;

/** The messages that caused some changes. */
export function messagesOf(changes: readonly Change[]): SentMessage[] {
  return changes.flatMap(({ at, from, node }) =>
    from === null ? [] : { at, from, to: node, kind: 'data', isStopped: false },
  );
}
