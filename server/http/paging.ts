import { locationOf } from '#shared/classroom/recording-id.ts';
import { ApiError } from './route.ts';

export type Page<T> = { readonly items: readonly T[]; readonly next: string | null };

/**
 * One page of a list, in the order of `keyOf`. The cursor is the last key, not a position, so deleting an item does not
 * make the next page skip one. Throws ApiError.
 */
export function pageOf<T>(
  all: readonly T[],
  keyOf: (item: T) => string,
  query: URLSearchParams,
  size: number,
): Page<T> {
  const limit = Number(query.get('limit') ?? size);
  if (!Number.isInteger(limit) || limit < 1 || limit > size)
    throw new ApiError(400, 'malformed', `limit must be a whole number from 1 to ${size}.`);
  const after = query.get('after') ?? '';
  const rest = all
    .map((item) => ({ item, key: keyOf(item) }))
    .filter(({ key }) => key > after)
    .sort((a, b) => (a.key < b.key ? -1 : 1));
  const page = rest.slice(0, limit);
  return {
    items: page.map(({ item }) => item),
    next: rest.length > limit ? (page.at(-1)?.key ?? null) : null,
  };
}

export function newestFirst({ id, touched }: { readonly id: string; readonly touched: number }): string {
  return `${Number.MAX_SAFE_INTEGER - Math.round(touched)}-${id}`;
}

export function inPlayingOrder({ id }: { readonly id: string }): string {
  const { act, cluster } = locationOf(id);
  return [act, cluster].map((number) => String(number).padStart(4, '0')).join('-');
}
