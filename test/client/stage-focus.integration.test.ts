import { cleanup, render, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import SlideView from '#client/src/features/slides/SlideView.svelte';
import { focusOf } from '#shared/teaching/slides/focus.ts';
import { nodesIn, run, texts } from '../support/scenes.ts';
import { JOIN, sceneContent, slideOf } from './slide-support.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const sceneBetween = (since: number, until: number) =>
  run({
    system: 'etcd',
    steps: [
      { at: 4000, do: 'lead', node: 'n1' },
      { at: 6000, do: 'write', node: 'n1', key: 'colour', value: 'grey' },
      { at: 8000, do: 'cut', between: ['A', 'B'] },
      { at: 8200, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
    ],
  }).at(until, { since });
const all = (selector: string) => [...document.querySelectorAll(selector)];
const arrows = () =>
  all('[data-arrow]')
    .map((arrow) => arrow.getAttribute('data-trail').split(' ')[0])
    .sort();

function show(scene, isStill = true) {
  vi.useFakeTimers({ toFake: ['performance', 'requestAnimationFrame', 'cancelAnimationFrame'] });
  vi.stubGlobal('matchMedia', () => ({ matches: isStill }));
  const content = sceneContent({ scene, outcome: 'The outcome.' });
  const { rerender } = render(SlideView, { ...JOIN, slide: slideOf(content) });
  return (motionStep: number) => rerender({ slide: slideOf(content, { motionStep }) });
}

function pass(ms: number) {
  vi.advanceTimersByTime(ms);
  flushSync();
}

test('a write ends as one fan with one label, and its meter counts what it waited for', () => {
  show(sceneBetween(6000, 8000));
  expect(arrows()).toEqual(['n1>n2', 'n1>n3', 'n1>n4', 'n1>n5']);
  expect(all('[data-box] [data-message]').map((label) => label.textContent.trim())).toEqual(['grey']);
  expect(all('.dot.filled')).toHaveLength(3);
  expect(document.body.textContent).not.toContain('5 of 5');
});

test('no frame of a busy story has more than six messages at full strength', () => {
  show(sceneBetween(6000, 20_000), false);
  const drawn: number[] = [];
  const counts = Array.from({ length: 65 }, () => {
    pass(100);
    drawn.push(all('[data-trail]').length);
    return arrows().length;
  });
  expect(Math.max(...drawn)).toBeGreaterThan(6);
  expect(all('[data-trail].faded')).toEqual([]);
  expect(counts.at(-1)).toBeGreaterThan(0);
  expect(Math.max(...counts)).toBeLessThanOrEqual(6);
});

test.each([true, false])(
  'a step is held until the next, and acknowledgements fill the meter (reduced motion: %s)',
  async (isStill) => {
    const stepTo = show(sceneBetween(8200, 8700), isStill);
    const frameAt = async (step: number) => {
      await stepTo(step);
      pass(10_000);
      return [arrows().length, all('.dot.filled').length, screen.queryByText('The outcome.') !== null];
    };
    expect(await frameAt(1)).toEqual([0, 1, false]);
    expect(await frameAt(2)).toEqual([2, 1, false]);
    expect(await frameAt(3)).toEqual([2, 2, true]);
    expect(await frameAt(4)).toEqual([0, 1, false]);
    expect(await frameAt(-1)).toEqual([2, 1, false]);
  },
);

test('an election shows the terms, and how long the winner had heard nothing', () => {
  const nodes = nodesIn(sceneBetween(8700, 20_000));
  expect(nodes.map(({ term }) => term - nodes[0].term)).toEqual([0, 0, 1, 1, 1]);
  // etcd's election timeout is drawn between one and two seconds.
  expect(texts(nodes.find(({ isLeader }) => isLeader).notes).join()).toMatch(/^timer: 1(\.\d)? s$/);
  expect(nodesIn(sceneBetween(6000, 8000)).filter((node) => 'term' in node)).toEqual([]);
});

test.each([
  ['Without a majority, A fails.', ['n1', 'n10'], ['n1']],
  ['n10 answers.', ['n1', 'n10'], ['n10']],
  ['A read is stale.', ['n1', 'n10'], ['n1', 'n10']],
  ['B sells it. A cannot.', ['n1', 'n10'], ['n1', 'n10']],
  ['It reaches only n2.', ['n1'], ['n1']],
  ['Old Town’s copy is gone.', [], ['n2']],
])('the focus of “%s”', (outcome, acting, focus) => {
  const cast = {
    nodes: ['n1', 'n2', 'n10'],
    groups: { A: ['n1', 'n2'], B: ['n10'] },
    labels: { n2: 'Old Town' },
  };
  expect(focusOf(outcome, acting, cast)).toEqual(focus);
});
