import type { ClassRow } from './class-rows.ts';
import { shareBefore } from './slide-steps.ts';
import { pdfOf } from './slides.ts';

export const MINUTE_MS = 60_000;
/** After this long without a step, the next one belongs to another meeting. */
export const CLOCK_EXPIRES_MS = 180 * MINUTE_MS;

/** The clock of one meeting. Times are the server's, in milliseconds since 1970. */
export type PlanClock = {
  /** Minute 0. Joining counts as planned, because a lobby may be opened long before the class. */
  readonly startedAt: number;
  /** What the plan had to come at that time. */
  readonly minutes: number;
  readonly lastStepAt: number;
  /** The ID of the row whose time has been running since the last step. Missing outside the plan. */
  readonly row?: string | undefined;
};

export type ClockReading = {
  readonly minute: number;
  readonly minutes: number;
  /** When the plan ends if the rest takes its planned minutes. */
  readonly endsAt: number;
  /** Whole minutes. Negative if the class is ahead. */
  readonly behind: number;
};

export function hasExpired({ lastStepAt }: Pick<PlanClock, 'lastStepAt'>, now: number): boolean {
  // A machine's date may also have been set back.
  return Math.abs(now - lastStepAt) >= CLOCK_EXPIRES_MS;
}

export function readClock(clock: PlanClock, rows: readonly ClassRow[], now: number): ClockReading {
  const { startedAt, minutes } = clock;
  const endsAt = rows.reduce((sum, row) => sum + remainingMsOf(row, clock, now), now);
  const minute = Math.max(0, Math.floor((now - startedAt) / MINUTE_MS));
  return { minute, minutes, endsAt, behind: Math.trunc((endsAt - startedAt) / MINUTE_MS - minutes) };
}

export function spentMsOf({ item, spentMs = 0 }: ClassRow, clock: PlanClock | null, now: number): number {
  return spentMs + (clock?.row === item.id ? Math.max(0, now - clock.lastStepAt) : 0);
}

/**
 * A row that has overrun still needs the time for its later steps. A row that is done keeps its time while it is on top,
 * because the class is still discussing its result. Slides that were passed quickly leave no time to the others.
 */
export function remainingMsOf(row: ClassRow, clock: PlanClock | null, now: number): number {
  const isDue = row.state === 'to-come' || row.state === 'running' || clock?.row === row.item.id;
  const plannedMs = row.minutes * MINUTE_MS;
  if (!isDue) return 0;
  const pdf = pdfOf(row.item);
  const passedShare =
    pdf === null || row.lastShownPage === undefined ? 0 : shareBefore(pdf, row.lastShownPage);
  const usedMs = Math.max(spentMsOf(row, clock, now), plannedMs * passedShare);
  return Math.max(plannedMs * (row.shareLeft ?? 0), plannedMs - usedMs);
}

/** What a row that is done has really taken, as at least one minute. Null if it was not timed. */
export function realMinutesOf({ state, spentMs }: ClassRow): number | null {
  return state === 'done' && spentMs !== undefined ? Math.max(1, Math.round(spentMs / MINUTE_MS)) : null;
}
