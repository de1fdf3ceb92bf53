import { SCOPE_TIMES, type GradebookScope } from '#shared/wire/gradebook.ts';
import type { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import type { TableScope } from '#server/classrooms/views/marks/marks-table.ts';
import type { ActTimes } from '#server/classrooms/views/marks/occasions.ts';
import type { HeaderCache } from './header-cache.ts';
import { ApiError } from './route.ts';

/** A day means something else in each time zone, so the caller names instants. */
const INSTANT = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/;

/** Which of a class's marks a request asks for. Throws ApiError. */
export async function scopeOf(
  stored: StoredClassroom,
  headers: HeaderCache,
  query: URLSearchParams,
): Promise<TableScope> {
  return { ...scopeIn(query), actTimes: await actTimesOf(stored, headers) };
}

/** Answers that are stored without a time get that of their act's recording. */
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

function scopeIn(query: URLSearchParams): GradebookScope {
  const times = SCOPE_TIMES.flatMap((name) => {
    const parameter = query.get(name);
    return parameter === null ? [] : [[name, instantOf(name, parameter)] as const];
  });
  return { ...Object.fromEntries(times), parts: query.has('part') ? query.getAll('part') : undefined };
}

/** Ignoring a mistyped time would export the whole term's marks as one day's. */
function instantOf(name: string, parameter: string): number {
  // An unescaped plus sign arrives as a space.
  const text = parameter.replace(' ', '+');
  const instant = INSTANT.test(text) && isRealDay(text.slice(0, 10)) ? Date.parse(text) : NaN;
  if (!Number.isNaN(instant)) return instant;
  throw new ApiError(
    400,
    'malformed',
    `${name}: give a valid date and time with its zone, such as 2027-01-11T00:00-05:00.`,
  );
}

/** `Date` takes 30 February for a day in March. */
function isRealDay(day: string): boolean {
  return new Date(`${day}T00:00Z`).getUTCDate() === Number(day.slice(-2));
}
