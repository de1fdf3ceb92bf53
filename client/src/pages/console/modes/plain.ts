import {
  availabilityHeadline,
  clusterHeadline,
  revealedHeadline,
} from '../../../features/wall/headline/headline.ts';
import BotsChoice from '../people/BotsChoice.svelte';
import { soloMergeOf } from '../plain/solo-merge.ts';
import { plainStepOf } from '../plain/plain-step.ts';
import PlainGuide from '../plain/PlainGuide.svelte';
import PlainPicture from '../plain/PlainPicture.svelte';
import type { ConsoleMode } from './mode.ts';

export const mode: ConsoleMode = {
  headlineOf(clusterConsole) {
    if (soloMergeOf(clusterConsole) !== null) return null;
    const { classroom, live } = clusterConsole;
    // The guide has the narrator's sentence.
    return (
      revealedHeadline(classroom, live) ?? {
        ...clusterHeadline(live),
        detail: availabilityHeadline(live).detail,
      }
    );
  },
  Picture: PlainPicture,
  Guide: PlainGuide,
  Bots: BotsChoice,
  stepOf: plainStepOf,
  awaitsStudents: ({ classroom }) => classroom.summary?.students === 0,
};
