import { isFault } from '#shared/describe/fault-kinds.ts';
import type { Recording } from '#shared/recording/recording.ts';

/** Virtual milliseconds before something happens, so that it is seen to happen. */
const BEFORE = 2000;

/**
 * Where a replay opens, in virtual milliseconds: shortly before the first fault, or else the first request. Before that
 * the class is still joining, and there is nothing to see.
 */
export function startTimeOf({ entries }: Pick<Recording, 'entries'>): number {
  const first =
    entries.find(({ command }) => isFault(command)) ??
    entries.find(({ command }) => command.kind === 'operate');
  return Math.max(0, (first?.at ?? 0) - BEFORE);
}
