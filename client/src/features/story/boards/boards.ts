import type { RoundBoardId } from '#shared/boards/boards.ts';
import type { BoardChapter } from '#shared/story/model.ts';
import type { BoardPages } from './board-pages.ts';
import { readsPages } from './reads/pages.ts';
import { shopPages } from './shop/pages.ts';

/** Null for a board whose acts the story tells as free play. */
const BOARD_PAGES: { readonly [B in RoundBoardId]: BoardPages<B> | null } = {
  plain: null,
  reads: readsPages,
  shop: shopPages,
};

export function pagesOf<B extends RoundBoardId>({ board }: BoardChapter<B>): BoardPages<B> | null {
  return BOARD_PAGES[board];
}
