import type { BoardId, CanvasBoardId } from '#shared/boards/boards.ts';
import { findSetup } from '#shared/boards/setups.ts';
import type { Act } from '../../state/classroom-state.ts';
import type { ActStory } from './act-story.ts';
import type { BoardModule } from './board.ts';
import { canvasModule } from './canvas/canvas-board.ts';
import { plainModule } from './plain/plain-board.ts';
import { readsModule } from './reads/reads-board.ts';
import { shopModule } from './shop/shop-board.ts';

const MODULES: { readonly [B in BoardId]: BoardModule<B extends CanvasBoardId ? CanvasBoardId : B> } = {
  plain: plainModule,
  canvas: canvasModule,
  regions: canvasModule,
  reads: readsModule,
  shop: shopModule,
};

export function moduleOf(board: BoardId): BoardModule<BoardId> {
  return MODULES[board];
}

/** The board of a stored act, whose clusters may be gone. */
export function boardOfAct({ setup, round }: Act): BoardId {
  return findSetup(setup)?.board ?? round?.board ?? 'plain';
}

export function storyOf(act: Act): ActStory {
  return MODULES[boardOfAct(act)].story;
}
