import type { CanvasView } from '#shared/wire/canvas.ts';
import type { HeadlineText } from '../../round/headline.ts';
import type { WallModeProps } from '../modes/mode.ts';

/** What the screen of a phase is given. */
export type PhaseProps = WallModeProps & {
  readonly canvas: CanvasView;
  /** In Three regions, it takes the place of the canvas's headline. */
  readonly taskHeadline?: HeadlineText | null;
};
