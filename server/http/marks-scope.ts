import { SCOPE_TIMES, type GradebookScope } from '#shared/wire/gradebook.ts';
import type { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import type { TableScope } from '#server/classrooms/views/marks/marks-table.ts';
import type { ActTimes } from '#server/classrooms/views/marks/occasions.ts';
import type { HeaderCache } from './header-cache.ts';

/** A day means something else in each time zone, so the caller names instants. */
const INSTANT = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/;

/** Which of a class's marks a request asks for. */
export async function scopeOf(
  stored: StoredClassroom,
  headers: HeaderCache,
  query: URLSearchParams,
): Promise<{ scope: TableScope; warnings: string[] }> {
  const { scope, warnings } = scopeIn(query);
  return { scope: { ...scope, actTimes: await actTimesOf(stored, headers) }, warnings };
}

/** Answers that an older release stored have no time, and get that of their act's recording. */
export async function actTimesOf(stored: StoredClassroom, headers: HeaderCache): Promise<ActTimes> {
  const actTimes = new Map<string, number>();
  for (const {
    clusters: [first = ''],
  } of stored.history.all) {
    const opened = Date.parse((await headers.get(first))?.opened ?? '');
    if (!Number.isNaN(opened)) actTimes.set(first, opened);
  }
  return actTimes;
}

/** A malformed time is ignored with a warning, because the gradebook has always accepted any query. */
function scopeIn(query: URLSearchParams): { scope: GradebookScope; warnings: string[] } {
  const scope = {
    from: instantOf(query.get('from')),
    until: instantOf(query.get('until')),
    meetingsFrom: instantOf(query.get('meetingsFrom')),
    meetingsUntil: instantOf(query.get('meetingsUntil')),
    parts: query.has('part') ? query.getAll('part') : undefined,
  };
  const warnings = SCOPE_TIMES.filter((name) => query.has(name) && scope[name] === undefined).map(
    (name) =>
      `${name} was ignored: give a valid date and time with its zone, such as 2027-01-11T00:00-05:00.`,
  );
  return { scope, warnings };
}

function instantOf(parameter: string | null): number | undefined {
  // An unescaped plus sign arrives as a space.
  const text = parameter?.replace(' ', '+') ?? '';
  const instant = INSTANT.test(text) && isRealDay(text.slice(0, 10)) ? Date.parse(text) : NaN;
  return Number.isNaN(instant) ? undefined : instant;
}

/** `Date` takes 30 February for a day in March. */
function isRealDay(day: string): boolean {
  return new Date(`${day}T00:00Z`).getUTCDate() === Number(day.slice(-2));
}
