import type { Component } from 'svelte';
import type { RoundBoardId } from '#shared/boards/boards.ts';
import type { BoardChapter } from '#shared/story/model.ts';
import ReadsRun from './ReadsRun.svelte';
import type { BoardRunProps } from './run-props.ts';
import ShopRun from './ShopRun.svelte';

type BoardRun<B extends RoundBoardId> = Component<BoardRunProps<B>>;

/**
 * The screen that plays each board's recording; null for one that is shown as free play. These need the simulator, so they
 * are kept apart from the `BoardPages` that a phone loads.
 */
const BOARD_RUNS: { readonly [B in RoundBoardId]: BoardRun<B> | null } = {
  plain: null,
  reads: ReadsRun,
  shop: ShopRun,
};

export function boardRunOf<B extends RoundBoardId>({ board }: BoardChapter<B>): BoardRun<B> | null {
  return BOARD_RUNS[board];
}
