import { getContext, setContext } from 'svelte';
import type { Slide } from '#shared/teaching/slide.ts';
import type { Playthrough } from './playthrough.svelte.ts';
import type { Reading } from './reading.svelte.ts';

/** What the frame of every step needs, whatever its kind. */
export type StepContext = { readonly play: Playthrough; readonly slide: Slide; readonly reading: Reading };

const KEY = Symbol('step');

export function provideStep(step: () => StepContext): void {
  setContext(KEY, step);
}

export function getStep(): () => StepContext {
  return getContext(KEY);
}
