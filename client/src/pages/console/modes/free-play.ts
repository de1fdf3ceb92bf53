import FreePlayGuide from '../free-play/FreePlayGuide.svelte';
import FreePlayHeadline from '../free-play/FreePlayHeadline.svelte';
import FreePlayPicture from '../free-play/FreePlayPicture.svelte';
import { mainMoveOf } from '../free-play/main-move.ts';
import BotsChoice from '../people/BotsChoice.svelte';
import type { ConsoleMode } from './mode.ts';

export const mode: ConsoleMode = {
  Headline: FreePlayHeadline,
  Picture: FreePlayPicture,
  Guide: FreePlayGuide,
  Bots: BotsChoice,
  mainMove: mainMoveOf,
  awaitsStudents: ({ classroom }) => classroom.summary?.students === 0,
};
