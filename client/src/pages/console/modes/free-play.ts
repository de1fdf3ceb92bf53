import FreePlayGuide from '../free-play/FreePlayGuide.svelte';
import FreePlayPicture from '../free-play/FreePlayPicture.svelte';
import { mainMoveOf, optionsOf } from '../free-play/moves.ts';
import BotsChoice from '../people/BotsChoice.svelte';
import type { ConsoleMode } from './mode.ts';

export const mode: ConsoleMode = {
  Picture: FreePlayPicture,
  Guide: FreePlayGuide,
  Bots: BotsChoice,
  stepOf: (clusterConsole) => ({
    ...mainMoveOf(clusterConsole),
    hint: '',
    options: optionsOf(clusterConsole),
  }),
  awaitsStudents: ({ classroom }) => classroom.summary?.students === 0,
};
