import { fireEvent, render, screen } from '@testing-library/svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import Embedded from '#client/src/entries/Embedded.svelte';
import { openRecording } from '#client/src/pages/replay/run/open.ts';
import Stage from '#client/src/diagrams/stage/Stage.svelte';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { golden } from '../support/golden.ts';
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
  render(Stage, { scene });
  const text = screen.getByRole('img').getAttribute('aria-label');
  expect(text).toContain('n3: crashed, holds red');
  expect(text).toContain('Ana sends “Read colour”: got red, stale read');
  expect(text).toContain('one\u2011way partition, from Paris to Group B');
});

test('the picture follows its scene, and values stay text', async () => {
  // With reduced motion, the last frame is drawn at once.
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  onTestFinished(() => void vi.unstubAllGlobals());
  const cluster = script();
  const { container, rerender } = render(Stage, { scene: cluster.at(3000) });
  expect(container.textContent).not.toContain('partition');
  await rerender({ scene: cluster.at(6000, { since: 3000 }) });
  for (const text of ['one\u2011way partition', '<b>blue</b>', 'stale read', 'crashed'])
    expect(container.textContent).toContain(text);
  expect([...container.querySelectorAll('b')].map((bold) => bold.textContent)).not.toContain('blue');
});

const conflict = () =>
  run({
    system: 'vector-clock',
    steps: [
      { at: 1000, do: 'cut', between: ['A', 'B'] },
      { at: 2000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 2000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
    ],
  });

test('in live play, vector clocks are drawn as a table, and read out', () => {
  const { container } = render(Stage, { scene: conflict().at(3000, { isLive: true }) });
  const cells = [...container.querySelectorAll('tbody tr:last-child > *')];
  expect(cells.map((cell) => cell.textContent.trim()).join(' ')).toBe('green 0 0 0 1 0 concurrent');
  expect(screen.getByRole('img').getAttribute('aria-label')).toContain(
    'blue has the vector clock n1:1, n2:0, n3:0, n4:0, n5:0, concurrent',
  );
});

test('on a slide, vector clocks stand on their versions, and are read out', () => {
  const { container } = render(Stage, { scene: conflict().at(3000) });
  const ahead = [...container.querySelectorAll('.counter.isAhead')];
  expect(new Set(ahead.map(({ textContent }) => textContent.replace(/\s/, ' ')))).toEqual(
    new Set(['n1: 1', 'n4: 1']),
  );
  expect(container.querySelector('tbody')).toBeNull();
  expect(screen.getByRole('img').getAttribute('aria-label')).toContain('blue has the vector clock n1:1');
});

test('the replay shows the chosen view at the moment it stands at', async () => {
  const { header, ...released } = golden('etcd-6.jsonl');
  const recording = { ...released, header: { ...header, engine: ENGINE_NUMBER }, checkpoints: [] };
  const { container } = render(Embedded, { opened: openRecording(recording, null), hiddenPictures: [] });
  const picture = () => container.querySelector('[data-stage] [role=img]')?.getAttribute('aria-label');
  await expect.poll(picture, { timeout: 60_000 }).toContain('n1');
  await fireEvent.click(screen.getByRole('button', { name: 'Inspect' }));
  const menu = await screen.findByLabelText<HTMLSelectElement>('Show');
  const option = screen.getByRole('option', { name: 'Availability' });
  // The test DOM does not match `:checked` on options, which is how Svelte reads the choice.
  vi.spyOn(menu, 'querySelector').mockReturnValue(option);
  await fireEvent.change(menu);
  await fireEvent.keyDown(window, { key: 'Home' });
  expect(picture()).toContain('No requests yet');
  await fireEvent.keyDown(window, { key: 'End' });
  expect(picture()).toMatch(/% OK \(\d+ of \d+ requests\)/);
});
