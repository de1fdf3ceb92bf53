import { currentLanguage } from '#shared/text/catalogue.ts';
import type { ClassSummary } from '#shared/wire/class-list.ts';

const DAY_MS = 24 * 3_600_000;
const WARNING_DAYS = 14;
const USUAL_DAYS = [30, 60, 90, 120, 180];

type ExpiryField = 'expires' | 'keepDays' | 'keepDaysMin' | 'keepDaysMax';

export type ExpiringClass = ClassSummary & { [Field in ExpiryField]: NonNullable<ClassSummary[Field]> };

/** False for a class that is kept until it is deleted. */
export function willExpire(summary: ClassSummary): summary is ExpiringClass {
  return summary.expires !== null;
}

/** The numbers of days for which a teacher can keep a class on this server, shortest first. */
export function keepChoicesOf({ keepDays, keepDaysMin: min, keepDaysMax: max }: ExpiringClass): number[] {
  const allowed = [min, keepDays, ...USUAL_DAYS, max].filter((days) => days >= min && days <= max);
  return [...new Set(allowed)].sort((a, b) => a - b);
}

/** `now`: milliseconds since 1970. */
export function expiresSoon({ expires }: ExpiringClass, now: number): boolean {
  return Date.parse(expires) - now <= WARNING_DAYS * DAY_MS;
}

/** Whether a class still has the server's default period, although it could be kept longer. */
export function hasDefaultExpiry({ keepDays, keepDaysMin, keepDaysMax }: ExpiringClass): boolean {
  return keepDays === keepDaysMin && keepDaysMax > keepDays;
}

/** The day on which a class expires, or would if it were kept for another number of days. */
export function expiryDateText({ expires, keepDays }: ExpiringClass, days = keepDays): string {
  const date = new Date(Date.parse(expires) + (days - keepDays) * DAY_MS);
  return date.toLocaleDateString(currentLanguage(), { dateStyle: 'long' });
}
