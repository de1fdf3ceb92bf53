import { canvasMode } from '../canvas/canvas-mode.ts';
import { taskHeadline } from '../../../features/boards/canvas/regions/stage/task-headline.ts';
import { regionsStepOf } from '../canvas/regions/regions-step.ts';
import RegionsGuide from '../canvas/regions/RegionsGuide.svelte';
import RegionsPicture from '../canvas/regions/RegionsPicture.svelte';
import type { ConsoleMode } from './mode.ts';

export const mode: ConsoleMode = {
  ...canvasMode,
  headlineOf(clusterConsole) {
    const { classroom, live } = clusterConsole;
    return (
      (classroom.canvas && taskHeadline(classroom.canvas, live)) ?? canvasMode.headlineOf(clusterConsole)
    );
  },
  Picture: RegionsPicture,
  Guide: RegionsGuide,
  stepOf: regionsStepOf,
};
