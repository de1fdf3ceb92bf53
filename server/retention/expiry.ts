import { classroomOf } from '#shared/classroom/recording-id.ts';
import { wasJoined } from '#server/classrooms/state/departures.ts';
import { parseClassroomFile } from '#server/classrooms/state/file-format.ts';
import type { Config } from '#server/config.ts';
import type { StoredRecording } from '#server/stores/store.ts';

const HOUR_MS = 3600 * 1000;

/** A class is kept for `days` after its last use, or for up to `maxDays` if its instructor asks. 0 means one hour. */
export type RetentionPeriod = { readonly days: number; readonly maxDays: number };

/** The periods for classes that a student has joined, and for the others. Null: until the class is deleted. */
export type RetentionPolicy = { readonly joined: RetentionPeriod | null; readonly unjoined: RetentionPeriod };

/** What a class's expiry depends on, besides its last use. `keepDays`: its instructor's choice. */
export type RetentionFacts = { readonly wasJoined: boolean; readonly keepDays: number | null };

/** `expires`: in Unix milliseconds. `keepDays`: the number of days that applies. */
export type Expiry = {
  readonly expires: number;
  readonly keepDays: number;
  readonly period: RetentionPeriod;
};

/** The recordings of one class, and when the newest was written. */
export type ClassUsage = { readonly id: string; touched: number; readonly recordings: StoredRecording[] };

const DEFAULT_PERIOD: RetentionPeriod = { days: 30, maxDays: 180 };

/** A classroom file that cannot be read may hold marks. */
export const UNREADABLE_FACTS: RetentionFacts = { wasJoined: true, keepDays: null };

/** Students' marks expire only by a limit that the operator has set, never by a default. */
export function retentionOf(config: Pick<Config, 'RETENTION_DAYS' | 'RETENTION_MAX_DAYS'>): RetentionPolicy {
  const { RETENTION_DAYS: days, RETENTION_MAX_DAYS: limit } = config;
  if (days !== undefined) {
    // An operator who has chosen a retention period must opt in to longer ones.
    const period = { days, maxDays: days === 0 ? 0 : Math.max(days, limit ?? days) };
    return { joined: period, unjoined: period };
  }
  if (limit === undefined) return { joined: null, unjoined: DEFAULT_PERIOD };
  const maxDays = Math.max(DEFAULT_PERIOD.days, limit);
  return { joined: { days: maxDays, maxDays }, unjoined: { days: DEFAULT_PERIOD.days, maxDays } };
}

/** `classroomFile`: its text, or undefined if the class has none. */
export function retentionFactsIn(classroomFile: string | undefined, id: string): RetentionFacts {
  if (classroomFile === undefined) return { wasJoined: false, keepDays: null };
  const state = parseClassroomFile(classroomFile, id);
  return state === null
    ? UNREADABLE_FACTS
    : { wasJoined: wasJoined(state), keepDays: state.keepDays ?? null };
}

/** Null if the class is kept until it is deleted. */
export function expiryOf(touched: number, facts: RetentionFacts, policy: RetentionPolicy): Expiry | null {
  const period = facts.wasJoined ? policy.joined : policy.unjoined;
  if (period === null) return null;
  // The operator's current limits apply, even if the instructor chose under earlier ones.
  const keepDays = Math.min(period.maxDays, Math.max(period.days, facts.keepDays ?? period.days));
  return { expires: touched + durationOf(keepDays), keepDays, period };
}

/** A retention period in milliseconds. */
export function durationOf(days: number): number {
  return Math.max(1, 24 * days) * HOUR_MS;
}

export function usageByClass(recordings: readonly StoredRecording[]): ClassUsage[] {
  const classes = new Map<string, ClassUsage>();
  for (const recording of recordings) {
    const id = classroomOf(recording.id);
    const usage = classes.get(id) ?? { id, touched: 0, recordings: [] };
    usage.touched = Math.max(usage.touched, recording.touched);
    usage.recordings.push(recording);
    classes.set(id, usage);
  }
  return [...classes.values()];
}
