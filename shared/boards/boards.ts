import type { Board, BoardTraits, Setup } from './board.ts';
import { regionsLayout } from './canvas/regions/layout.ts';
import { REGIONS_SETUPS } from './canvas/regions/setups.ts';
import { CANVAS_SETUPS } from './canvas/setups.ts';
import { plainBoard, type PlainData } from './plain/model.ts';
import { READS_SETUP, readsBoard, type ReadsData } from './reads/model.ts';
import { SHOP_SETUP, shopBoard, type ShopData } from './shop/model.ts';

/** The data of each board that is stored in `act.round`. The canvas and Three regions have a released format of their own. */
export type Boards = {
  readonly plain: PlainData;
  readonly reads: ReadsData;
  readonly shop: ShopData;
};
export type RoundBoardId = keyof Boards;
export type BoardId = RoundBoardId | 'canvas' | 'regions';

export const ROUND_BOARDS: { readonly [B in RoundBoardId]: Board<Boards[B]> } = {
  plain: plainBoard,
  reads: readsBoard,
  shop: shopBoard,
};

export const BOARDS: Readonly<Record<BoardId, BoardTraits>> = {
  plain: { hasFixedGroups: false, hasMinority: false },
  canvas: { hasFixedGroups: false, hasMinority: true },
  regions: { hasFixedGroups: true, hasMinority: true, layout: regionsLayout },
  reads: { hasFixedGroups: true, hasMinority: true },
  shop: { hasFixedGroups: true, hasMinority: true },
};

const SETUPS = [...CANVAS_SETUPS, ...REGIONS_SETUPS, READS_SETUP, SHOP_SETUP] as const;

export type SetupId = (typeof SETUPS)[number]['id'];
export type ReadySetup = Setup<SetupId, BoardId>;
export const READY_SETUPS: readonly ReadySetup[] = SETUPS;
/** Those that a teacher can start. */
export const OFFERED_SETUPS = SETUPS.flatMap((setup) => ('continues' in setup ? [] : setup));

export function isRoundBoard(board: BoardId): board is RoundBoardId {
  return board in ROUND_BOARDS;
}
