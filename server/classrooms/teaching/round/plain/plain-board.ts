import type { BoardModule } from '../board.ts';

export const plainModule: BoardModule<'plain'> = {
  create: () => ({ open: () => null, isCatchingUp: () => false, view: () => null, ownView: () => null }),
};
