import { cleanup, render, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import SlideView from '../../client/src/features/slides/SlideView.svelte';
import { check } from '../lessons/support.ts';
import { STAGED } from '../teaching/example.ts';
import { JOIN, sceneContent, slideOf } from './slide-support.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('the outcome waits for the motion, which starts again for a repeat and for each slide', async () => {
  const scene = check(STAGED).rehearsal.stills[1].scenes.get('main');
  vi.useFakeTimers({ toFake: ['performance', 'requestAnimationFrame', 'cancelAnimationFrame'] });
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  const content = sceneContent({ scene, outcome: 'All three have red.' });
  const showsOutcome = () => screen.queryByText('All three have red.') !== null;
  const { rerender } = render(SlideView, { ...JOIN, slide: slideOf(content) });
  for (const changes of [{ repeats: 1 }, { repeats: 1, index: 4 }]) {
    expect(showsOutcome()).toBe(false);
    vi.advanceTimersByTime(10_000);
    flushSync();
    expect(showsOutcome()).toBe(true);
    await rerender({ slide: slideOf(content, changes) });
  }
  expect(showsOutcome()).toBe(false);
});
