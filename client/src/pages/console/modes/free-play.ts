import FreePlayGuide from '../free-play/FreePlayGuide.svelte';
import FreePlayHeadline from '../free-play/FreePlayHeadline.svelte';
import FreePlayPicture from '../free-play/FreePlayPicture.svelte';
import { mainMoveOf, optionsOf } from '../free-play/moves.ts';
import BotsChoice from '../people/BotsChoice.svelte';
import type { ConsoleMode } from './mode.ts';

export const mode: ConsoleMode = {
  Headline: FreePlayHeadline,
  Picture: FreePlayPicture,
  Guide: FreePlayGuide,
  Bots: BotsChoice,
  mainMove: mainMoveOf,
  options: optionsOf,
  awaitsStudents: ({ classroom }) => classroom.summary?.students === 0,
};
