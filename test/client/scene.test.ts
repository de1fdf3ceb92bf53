import { render, screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import ScenePicture from '../../client/src/scene/ScenePicture.svelte';
import { run } from '../support/scenes.ts';

const script = () =>
  run({
    system: 'last-write-wins',
    steps: [
      { at: 1000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 3000, do: 'cut', from: 'A', to: 'B' },
      { at: 4000, do: 'write', node: 'n1', key: 'colour', value: '<b>blue</b>' },
      { at: 5000, do: 'read', node: 'n5', key: 'colour' },
      { at: 5500, do: 'crash', node: 'n3' },
    ],
  });

test('the text alternative tells what the picture shows', () => {
  const scene = script().at(6000, {
    since: 3000,
    view: { kind: 'copies' },
    labels: { A: 'Paris', n5: 'Ana' },
  });
  render(ScenePicture, { scene });
  const text = screen.getByRole('img').getAttribute('aria-label');
  expect(text).toContain('n3: crashed, holds red');
  expect(text).toContain('Ana sends “Read colour”: got red, stale read');
  expect(text).toContain('one\u2011way partition, from Paris to Group B');
});

test('the picture follows its scene, and values stay text', async () => {
  const cluster = script();
  const { container, rerender } = render(ScenePicture, { scene: cluster.at(3000) });
  expect(container.textContent).not.toContain('partition');
  await rerender({ scene: cluster.at(6000, { since: 3000 }) });
  for (const text of ['one\u2011way partition', '<b>blue</b>', 'stale read', 'crashed'])
    expect(container.textContent).toContain(text);
  expect(container.querySelector('b')).toBeNull();
});
