import type { Board, BoardTraits, Setup } from './board.ts';
import { regionsLayout } from './canvas/regions/layout.ts';
import { REGIONS_SETUPS } from './canvas/regions/setups.ts';
import { CANVAS_SETUPS } from './canvas/setups.ts';
import { plainBoard, type PlainData } from './plain/model.ts';
import { READS_SETUP, readsBoard, type ReadsData } from './reads/model.ts';
import { SHOP_SETUP, shopBoard, type ShopData } from './shop/model.ts';

/** The data of each board that uses the stored field `round`, and the cue and events of that name. */
export type Boards = {
  readonly plain: PlainData;
  readonly reads: ReadsData;
  readonly shop: ShopData;
};
export type RoundBoardId = keyof Boards;
/** These were released with a field, a cue and events of their own. */
export type CanvasBoardId = 'canvas' | 'regions';
export type BoardId = RoundBoardId | CanvasBoardId;

export const ROUND_BOARDS: { readonly [B in RoundBoardId]: Board<Boards[B]> } = {
  plain: plainBoard,
  reads: readsBoard,
  shop: shopBoard,
};

const SETUPS = [...CANVAS_SETUPS, ...REGIONS_SETUPS, READS_SETUP, SHOP_SETUP] as const;

/** Every board except free play needs an entry in `SETUPS`, or nobody could start it. */
type StartableBoardId = 'plain' | (typeof SETUPS)[number]['board'];

export const BOARDS: Readonly<Record<BoardId, BoardTraits>> = {
  plain: { isGuided: false, hasFixedGroups: false, hasMinority: false },
  canvas: { isGuided: true, hasFixedGroups: false, hasMinority: true },
  regions: { isGuided: true, hasFixedGroups: true, hasMinority: true, layout: regionsLayout },
  reads: { isGuided: true, hasFixedGroups: true, hasMinority: true },
  shop: { isGuided: true, hasFixedGroups: true, hasMinority: true },
} satisfies Record<StartableBoardId, BoardTraits>;

export type SetupId = (typeof SETUPS)[number]['id'];
export type ReadySetup = Setup<SetupId, BoardId>;
export const READY_SETUPS: readonly ReadySetup[] = SETUPS;
/** Those that a teacher can start. */
export const OFFERED_SETUPS = SETUPS.flatMap((setup) => ('continues' in setup ? [] : setup));

export function isRoundBoard(board: BoardId): board is RoundBoardId {
  return board in ROUND_BOARDS;
}

export function isCanvasBoard(board: BoardId): board is CanvasBoardId {
  return !isRoundBoard(board);
}
