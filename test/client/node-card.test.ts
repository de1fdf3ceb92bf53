import { render } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import NodeCopy from '#client/src/diagrams/stage/parts/NodeCopy.svelte';
import NodeDisc from '#client/src/diagrams/stage/parts/NodeDisc.svelte';
import NoteLine from '#client/src/diagrams/stage/parts/NoteLine.svelte';
import type { SceneNode } from '#shared/scene/model.ts';
import { nodeIn, run } from '../support/scenes.ts';

const draw = (node: SceneNode) => render(NodeCopy, { node }).container;
const textsOf = (card: Element, selector: string) =>
  [...card.querySelectorAll(selector)].map((part) => part.textContent.replace(/\s+/g, ' ').trim());

test('an uncommitted write has a question mark, beside the value and in the log', () => {
  const etcd = run({
    system: 'etcd',
    steps: [
      { at: 4000, do: 'lead', node: 'n1' },
      { at: 8000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 9000, do: 'cut', between: ['A', 'B'] },
      { at: 9100, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
    ],
  });
  expect(textsOf(draw(nodeIn(etcd.at(9500), 'n2')), '.chip')).toEqual(['red', 'blue?']);
  expect(draw(nodeIn(etcd.at(9500), 'n2')).textContent).toContain('not committed');
  const cells = textsOf(draw(nodeIn(etcd.at(9500, { view: { kind: 'log' } }), 'n2')), '.log > *');
  expect(cells.join(', ')).toMatch(/^#\d red, #\d blue\?$/);
});

test('chat messages are bubbles with their senders, and stay text', () => {
  const scene = run({
    system: 'outbox',
    workload: 'chat',
    steps: [
      { at: 1000, do: 'send', node: 'n1', key: 'room', value: '<i>Lunch?</i>' },
      { at: 2000, do: 'send', node: 'n2', key: 'room', value: 'Yes' },
    ],
  }).at(4000, { labels: { n1: 'Phone A', n2: 'Grace' } });
  const card = draw(nodeIn(scene, 'n3'));
  expect(textsOf(card, '.sender, .text')).toEqual(['A', '<i>Lunch?</i>', 'G', 'Yes']);
});

test('a node that only sends requests is a person', () => {
  const scene = run({ system: 'single-copy', steps: [] }).at(1000);
  const discOf = (id: string) =>
    render(NodeDisc, { id, label: id, node: nodeIn(scene, id), isOutvoted: false });
  expect(['n1', 'n2'].map((id) => discOf(id).container.querySelectorAll('.person').length)).toEqual([0, 1]);
});

test('an error has an icon, so that it does not depend on its colour', () => {
  const icons = (tone: 'plain' | 'bad') =>
    render(NoteLine, { note: { text: 'total 400', tone } }).container.querySelectorAll('svg').length;
  expect([icons('plain'), icons('bad')]).toEqual([0, 1]);
});
