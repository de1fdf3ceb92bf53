import type { CanvasBoardId, SetupId } from '../boards.ts';

/** The events `canvas` and `painting` serve two boards, and name neither. */
export function canvasInfoOf({ regions }: { readonly regions?: { readonly setup: SetupId } }): {
  readonly board: CanvasBoardId;
  readonly setup: SetupId | null;
} {
  return regions === undefined
    ? { board: 'canvas', setup: null }
    : { board: 'regions', setup: regions.setup };
}
