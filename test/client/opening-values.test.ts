import { render, screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import DataCard from '#client/src/pages/student/node/copy/DataCard.svelte';
import { findSystem } from '#shared/systems/index.ts';
import { bank } from '#shared/workloads/bank.ts';
import { stock } from '#shared/workloads/stock.ts';

function copyOn(system: string, workload: object, role: string, data = {}): string {
  const nodeView = { id: 'n1', system: findSystem(system), workload, view: { role, data }, operations: [] };
  render(DataCard, { seat: {}, nodeView, canMerge: false, isReadOnly: false } as never);
  return screen.getByRole('region', { name: 'Your copy' }).textContent.replace(/\s+/g, ' ');
}

test('a phone shows the balances that nobody has changed, as the wall does', () => {
  const text = copyOn('etcd', bank, 'follower', { bob: { values: [75], version: '' } });
  expect(text).toMatch(/“alice” 100.*“bob” 75.*“carol” 100.*“dave” 100/);
});

test.each([
  ['dynamo', 'replica'],
  ['mongodb', 'arbiter'],
])('on %s, a %s that may not store the stock claims no copy of it', (system, role) => {
  expect(copyOn(system, stock, role)).toContain(
    'No write has reached your node yet. Every value starts at 10.',
  );
});
