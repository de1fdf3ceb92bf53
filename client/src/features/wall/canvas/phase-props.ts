import type { CanvasView } from '../../../../../shared/wire/canvas.ts';
import type { WallModeProps } from '../modes/mode.ts';

/** What the screen of a phase is given. */
export type PhaseProps = WallModeProps & { readonly canvas: CanvasView };
