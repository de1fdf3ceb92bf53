import { render, screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import Actions from '#client/src/pages/solo/player/Actions.svelte';

test.each([
  [{ kind: 'debrief', report: null }, 'Running…'],
  [{ kind: 'debrief', report: null, hasFailed: true }, 'Next'],
  [{ kind: 'debrief', report: {} }, 'Next'],
  [{ kind: 'moment', isLoading: true }, 'Running…'],
  [{ kind: 'moment', isLoading: false }, 'Next'],
])('a single player cannot skip a debrief that is still loading: %j offers “%s”', (content, label) => {
  const play = { awaited: null, turnId: null, next: 'slide' };
  render(Actions, { play, slide: { index: 3, isReview: false, content }, onfinish: null });
  expect(screen.getAllByRole('button').at(-1).textContent.trim()).toBe(label);
});
