import CanvasBots from '../canvas/CanvasBots.svelte';
import CanvasGuide from '../canvas/CanvasGuide.svelte';
import CanvasHeadline from '../canvas/CanvasHeadline.svelte';
import CanvasPicture from '../canvas/CanvasPicture.svelte';
import PictureControls from '../canvas/PictureControls.svelte';
import { roundStepOf } from '../canvas/round-step.ts';
import type { ConsoleMode } from './mode.ts';

export const mode: ConsoleMode = {
  Headline: CanvasHeadline,
  Picture: CanvasPicture,
  Guide: CanvasGuide,
  Controls: PictureControls,
  Bots: CanvasBots,
  mainMove(clusterConsole) {
    const { label, press } = roundStepOf(clusterConsole);
    if (press === undefined) return { label };
    return {
      label,
      press() {
        // The wall returns to the live picture, so that the class sees the step.
        clusterConsole.rewinder.show(null);
        return press();
      },
    };
  },
  options: (clusterConsole) => roundStepOf(clusterConsole).options ?? [],
  awaitsStudents: ({ classroom }) => classroom.canvas?.phase === 'lobby',
};
