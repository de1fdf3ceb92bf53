import { headlineOf } from '../../../features/boards/reads/stage/headline.ts';
import ConsolePicture from '../reads/ConsolePicture.svelte';
import ReadsGuide from '../reads/ReadsGuide.svelte';
import { readsStepOf } from '../reads/reads-step.ts';
import BotsSwitch from '../round/BotsSwitch.svelte';
import type { ConsoleMode } from './mode.ts';

export const mode: ConsoleMode = {
  headlineOf({ classroom, live }) {
    const round = classroom.roundOn('reads');
    return round && headlineOf(live, round);
  },
  Picture: ConsolePicture,
  Guide: ReadsGuide,
  Bots: BotsSwitch,
  stepOf: readsStepOf,
  awaitsStudents: ({ classroom }) => classroom.round?.phase === 'lobby',
};
