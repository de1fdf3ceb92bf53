import type { OwnComparison } from '#shared/boards/canvas/comparison.ts';
import type { CanvasCue, CanvasView } from '#shared/wire/canvas.ts';
import type { ClientPayload } from '#shared/wire/events.ts';
import type { PaintingView } from '#shared/wire/painting.ts';

type Kind = 'paint' | 'plan' | 'merge-cell' | 'switch-node';
export type CanvasRequest = { [K in Kind]: ClientPayload<K> & { readonly kind: K } }[Kind];

/** The pictures are large and never change, so they are built only when `key` is new to a phone. */
export type LazyComparison = { readonly key: string; readonly build: () => OwnComparison };

/** What the canvas and Three regions receive and show. The socket has validated their moves and requests. */
export type CanvasData = {
  readonly move: CanvasCue;
  readonly request: CanvasRequest;
  readonly view: CanvasView;
  readonly ownView: { readonly painting: PaintingView; readonly comparison: LazyComparison | null };
};
