import CanvasGuide from '../canvas/CanvasGuide.svelte';
import CanvasPicture from '../canvas/CanvasPicture.svelte';
import { headlineOf } from '../canvas/headline.ts';
import PictureControls from '../canvas/PictureControls.svelte';
import { roundStepOf } from '../canvas/round-step.ts';
import BotsSwitch from '../round/BotsSwitch.svelte';
import type { ConsoleMode } from './mode.ts';

export const mode: ConsoleMode = {
  headlineOf,
  Picture: CanvasPicture,
  Guide: CanvasGuide,
  Controls: PictureControls,
  Bots: BotsSwitch,
  stepOf: roundStepOf,
  awaitsStudents: ({ classroom }) => classroom.canvas?.phase === 'lobby',
};
