import { save } from '../common/turn.ts';
import type { Turn } from './turn.ts';
import type { Durable, RedisState } from './types.ts';

/** The default of `save` in redis.conf: a snapshot is due after so many milliseconds and changes. */
const SAVE_POINTS = [
  { after: 3_600_000, changes: 1 },
  { after: 300_000, changes: 100 },
  { after: 60_000, changes: 10_000 },
];

/** What a crash leaves. The append-only file has every write: `appendfsync` only matters if the kernel dies, too. */
export function diskOf({ durable, data, knobs }: RedisState): Durable {
  return knobs.appendOnly ? { ...durable, snapshot: data } : durable;
}

export function recordChange(turn: Turn): void {
  turn.state.unsavedChanges++;
  if (turn.state.knobs.appendOnly) save(turn);
}

export function snapshotIfDue(turn: Turn): void {
  const { savedAt, unsavedChanges } = turn.state;
  const isDue = SAVE_POINTS.some(
    ({ after, changes }) => unsavedChanges >= changes && turn.now - savedAt > after,
  );
  if (isDue) takeSnapshot(turn);
}

export function takeSnapshot(turn: Turn): void {
  const { state } = turn;
  state.durable.snapshot = { ...state.data };
  state.savedAt = turn.now;
  state.unsavedChanges = 0;
  save(turn);
}
