import { parseKey } from '#shared/boards/canvas/picture.ts';
import type { RequestChoice } from '#shared/story/list-round.ts';
import type { RoundScope } from '#shared/story/round-scope.ts';

const WHOLE_RUN: RoundScope = { board: 'plain', revealedAt: null };

/** A request from the list, or a cell of the warm-up, may lie outside the chapter's round. */
export function scopeFor({ request, key = '' }: RequestChoice, scope: RoundScope | null): RoundScope {
  const cell = parseKey(key);
  if (request !== undefined) return WHOLE_RUN;
  if (cell === null || (scope?.board === 'canvas' && scope.picture.number === cell.number))
    return scope ?? WHOLE_RUN;
  return { board: 'canvas', picture: { number: cell.number, size: cell.size }, revealedAt: null };
}
