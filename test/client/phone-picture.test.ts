import { render, screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { Exchange } from '../../client/src/pages/student/picture/exchange.ts';
import OwnStage from '../../client/src/pages/student/picture/OwnStage.svelte';
import { ownNodeViewOf } from '../../client/src/pages/student/node/own-node-view.ts';
import { currentEngine } from '../../shared/engine/engines.ts';
import { run } from '../support/scenes.ts';

/** The picture on the leader's phone after it writes, in a cluster with these faults. */
async function pictureAfter(faults: object[]): Promise<string> {
  const cluster = run({
    system: 'etcd',
    steps: [
      { at: 4000, do: 'lead', node: 'n1' },
      ...faults,
      { at: 8200, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
    ],
  });
  cluster.at(7000);
  const { header, world } = cluster.simulation;
  const mirror = currentEngine.mirror(header, world.seat('n1', {}));
  const exchange = new Exchange(header);
  mirror.observe = (event) => exchange.take(event);
  world.onInput = (node, input) => node === 'n1' && mirror.take(input);
  cluster.at(8700);
  await new Promise<void>((resolve) => exchange.load(resolve));
  const nodeView = { ...ownNodeViewOf(mirror, header.nodes, null), exchange: exchange.messages };
  const { container, unmount } = render(OwnStage, { nodeView });
  expect(container.querySelector('[data-partition], [data-stop]')).toBeNull();
  const text = screen.getByRole('img').getAttribute('aria-label')!;
  unmount();
  return text;
}

test('a phone shows what its node sent and heard, and cannot tell a partition from frozen peers', async () => {
  const partitioned = await pictureAfter([{ at: 8000, do: 'cut', between: ['A', 'B'] }]);
  expect(partitioned).toContain(
    '“blue” from n1 (you) to n2; “blue” from n1 (you) to n3 was sent; “blue” from n1 (you) to n4 was sent; “blue” from n1 (you) to n5 was sent; “ok” from n2 to n1 (you).',
  );
  expect(partitioned).not.toMatch(/partition|heartbeat/);
  expect(await pictureAfter(['n3', 'n4', 'n5'].map((node) => ({ at: 8000, do: 'pause', node })))).toBe(
    partitioned,
  );
});
