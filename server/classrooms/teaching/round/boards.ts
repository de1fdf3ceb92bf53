import type { RoundBoardId } from '#shared/boards/boards.ts';
import type { BoardModule } from './board.ts';
import { plainModule } from './plain/plain-board.ts';
import { readsModule } from './reads/reads-board.ts';
import { shopModule } from './shop/shop-board.ts';

const MODULES: { readonly [B in RoundBoardId]: BoardModule<B> } = {
  plain: plainModule,
  reads: readsModule,
  shop: shopModule,
};

export function moduleOf(board: RoundBoardId): BoardModule<RoundBoardId> {
  return MODULES[board];
}
