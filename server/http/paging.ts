import { locationOf } from '#shared/classroom/recording-id.ts';
import { hashSecret } from '#server/base/secrets.ts';
import { ApiError } from './route.ts';

export type Page<T> = { readonly items: readonly T[]; readonly next: string | null };

type Listed = { readonly id: string; readonly touched: number };

/** A cursor carries this many IDs, which keeps its address under 4 kB. */
export const RECENT_MAX = 100;

/**
 * Fixes the order of a list at its first page, because a class that is written later must not change its place. The IDs
 * in `leading` come first, and `compareIds` orders the others.
 */
export type ListOrder = {
  readonly leading: (all: readonly Listed[]) => readonly string[];
  readonly compareIds: (a: string, b: string) => number;
};

/** The most recently used first. An ID begins with the day on which its class was opened, which orders the others. */
export const NEWEST_FIRST: ListOrder = {
  leading: (all) =>
    all
      .toSorted((a, b) => b.touched - a.touched)
      .slice(0, RECENT_MAX)
      .map(({ id }) => id),
  compareIds: (a, b) => Number(a < b) - Number(a > b),
};

export const IN_PLAYING_ORDER: ListOrder = {
  leading: () => [],
  compareIds(a, b) {
    const [first, second] = [locationOf(a), locationOf(b)];
    return first.act - second.act || first.cluster - second.cluster;
  },
};

/** It names the last item instead of a position, so that deleting an item does not make the next page skip one. */
type Cursor = { readonly last: string; readonly leading: readonly string[] };

/** One page of a list. A cursor needs nothing stored, so any server can continue it. Throws ApiError. */
export function pageOf<T extends Listed>(
  all: readonly T[],
  order: ListOrder,
  query: URLSearchParams,
  size: number,
): Page<T> {
  const limit = Number(query.get('limit') ?? size);
  if (!Number.isInteger(limit) || limit < 1 || limit > size)
    throw new ApiError(400, 'malformed', `limit must be a whole number from 1 to ${size}.`);
  const after = query.get('after') ?? '';
  const cursor = after === '' ? null : readCursor(after);
  const leading = cursor?.leading ?? order.leading(all);
  const ranks = new Map(leading.map((id, rank) => [id, rank]));
  const rankOf = (id: string): number => ranks.get(id) ?? leading.length;
  const compare = (a: string, b: string): number => rankOf(a) - rankOf(b) || order.compareIds(a, b);
  const rest = all
    .filter(({ id }) => cursor === null || compare(id, cursor.last) > 0)
    .sort((a, b) => compare(a.id, b.id));
  const items = rest.slice(0, limit);
  const last = items.at(-1)?.id;
  return { items, next: last !== undefined && rest.length > limit ? writeCursor({ last, leading }) : null };
}

/** The checksum tells a cursor that was invented or cut off from one whose last item has been deleted. */
function writeCursor({ last, leading }: Cursor): string {
  const ids = [last, ...leading].join('~');
  return `${hashSecret(ids).slice(0, 8)}~${ids}`;
}

function readCursor(text: string): Cursor {
  const [, last = '', ...leading] = text.split('~');
  const cursor = { last, leading };
  if (writeCursor(cursor) === text) return cursor;
  throw new ApiError(400, 'malformed', 'after must be the value of next from the previous page, unchanged.');
}
