import { cleanup, render, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import SlideView from '#client/src/features/slides/SlideView.svelte';
import { check } from '../lessons/support.ts';
import { STAGED } from '../teaching/example.ts';
import { JOIN, questionOf, resultContent, sceneContent, slideOf } from './slide-support.ts';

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

test('the same stage stays from a scene to its vote and its result', async () => {
  const scene = check(STAGED).rehearsal.stills[1].scenes.get('main');
  const { container, rerender } = render(SlideView, { ...JOIN, slide: slideOf(sceneContent({ scene })) });
  const stage = container.querySelector('[data-stage]');
  const later = [
    sceneContent({ scene }),
    { kind: 'question', question: questionOf(), given: null, scene, goal: null } as const,
    resultContent({ beat: 'votes', scene, picture: { run: null, caption: null, outcome: null } }),
  ];
  for (const [i, content] of later.entries()) {
    await rerender({ slide: slideOf(content, { index: 4 + i }) });
    expect(stage.isConnected).toBe(true);
  }
});

test('the answer to a closing question waits for its run', () => {
  const scene = check(STAGED).rehearsal.stills[1].scenes.get('main');
  vi.useFakeTimers({ toFake: ['performance', 'requestAnimationFrame', 'cancelAnimationFrame'] });
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  const picture = { run: null, caption: 'n2 writes.', outcome: 'All three have red.' };
  render(SlideView, { ...JOIN, slide: slideOf(resultContent({ beat: 'votes', scene, picture })) });
  const answers = () => [screen.queryByText(picture.outcome), screen.queryByRole('list', { name: 'Votes' })];
  expect(answers()).toEqual([null, null]);
  vi.advanceTimersByTime(10_000);
  flushSync();
  expect(answers().map((element) => element?.textContent)).toEqual([
    picture.outcome,
    expect.stringMatching(/Right answer:\s*Only green, in the larger group\s*Votes:\s*22/),
  ]);
});
