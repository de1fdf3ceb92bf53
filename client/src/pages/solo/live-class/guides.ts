import type { BoardId } from '#shared/boards/boards.ts';
import { guide as canvas } from './boards/canvas/guide.ts';
import { guide as reads } from './boards/reads/guide.ts';
import { guide as regions } from './boards/regions/guide.ts';
import { guide as shop } from './boards/shop/guide.ts';
import type { Guide } from './guide.ts';
import { t } from './messages.ts';

/** `lobbyTitle`: for a board that is played in several rounds, each with a title of its own. */
type BoardGuide = { readonly guide: Guide; readonly lobbyTitle?: () => string };

/** Null for a board that cannot be played alone. */
export const GUIDES: Readonly<Record<BoardId, BoardGuide | null>> = {
  plain: null,
  canvas: { guide: canvas, lobbyTitle: () => t('title') },
  regions: { guide: regions },
  reads: { guide: reads },
  shop: { guide: shop },
};
