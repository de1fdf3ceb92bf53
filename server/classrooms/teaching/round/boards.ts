import type { RoundBoardId } from '../../../../shared/boards/boards.ts';
import type { BoardModule } from './board.ts';
import { plainModule } from './plain/plain-board.ts';

const MODULES: { readonly [B in RoundBoardId]: BoardModule<B> } = {
  plain: plainModule,
};

export function moduleOf(board: RoundBoardId): BoardModule<RoundBoardId> {
  return MODULES[board] as BoardModule<RoundBoardId>;
}
