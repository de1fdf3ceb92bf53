import { REGIONS_SETUPS, type RegionsSetup } from './canvas/regions/setups.ts';
import { CANVAS_SETUPS, type CanvasSetup } from './canvas/setups.ts';
import type { Board, Setup } from './board.ts';
import { plainBoard, type PlainData } from './plain/model.ts';
import { READS_SETUP, readsBoard, type ReadsData } from './reads/model.ts';
import { SHOP_SETUP, shopBoard, type ShopData } from './shop/model.ts';

/** The data of each board. The canvas is not listed, because it keeps its released events and stored fields. */
export type Boards = {
  readonly plain: PlainData;
  readonly reads: ReadsData;
  readonly shop: ShopData;
};
export type RoundBoardId = keyof Boards;
export type BoardId = RoundBoardId | 'canvas';

export const BOARDS: { readonly [B in RoundBoardId]: Board<Boards[B]> } = {
  plain: plainBoard,
  reads: readsBoard,
  shop: shopBoard,
};

const BOARD_SETUPS = [READS_SETUP, SHOP_SETUP] as const satisfies readonly Setup<string, RoundBoardId>[];

export type SetupId = CanvasSetup['id'] | RegionsSetup['id'] | (typeof BOARD_SETUPS)[number]['id'];
export type ReadySetup = Setup<SetupId, RoundBoardId>;
export const READY_SETUPS: readonly ReadySetup[] = [...CANVAS_SETUPS, ...REGIONS_SETUPS, ...BOARD_SETUPS];
