import { cleanup, render, screen, within } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import type { ConsistencyVerdict } from '#shared/analysis/judge.ts';
import VerdictList from '#client/src/features/analysis/VerdictList.svelte';
import { witnessesOf } from '#client/src/features/analysis/witness.ts';

afterEach(cleanup);

function verdict(
  consistency: ConsistencyVerdict['consistency'],
  kind: ConsistencyVerdict['verdict'],
  reason = '',
): ConsistencyVerdict {
  return { consistency, verdict: kind, reason, at: null, story: null, witness: [] };
}

test('all models that are not decided share one line, which says why', () => {
  const verdicts = [
    verdict('linearizable', 'violated'),
    verdict('sequential', 'unknown', 'no order was found'),
    verdict('causal', 'unknown', 'a count does not tell whose changes are in it'),
    verdict('read-your-writes', 'ok'),
    verdict('monotonic-reads', 'unknown', 'no order was found'),
  ];
  render(VerdictList, {
    verdicts,
    name: String,
    drawWitness: witnessesOf({ operations: [], intervals: [] }, String),
    at: 1000,
    onseek: null,
  });
  const rows = screen.getAllByRole('listitem');
  expect(rows).toHaveLength(3);
  const last = within(rows.at(-1) as HTMLElement);
  expect(last.getByText('Undecided: Sequential, Causal, Monotonic reads')).toBeTruthy();
  expect(last.getByText('Sequential, Monotonic reads: no order was found.')).toBeTruthy();
  expect(last.getByText('Causal: a count does not tell whose changes are in it.')).toBeTruthy();
});

test('where everything is decided there is no such line', () => {
  render(VerdictList, {
    verdicts: [verdict('causal', 'ok')],
    name: String,
    drawWitness: witnessesOf({ operations: [], intervals: [] }, String),
    at: 0,
    onseek: null,
  });
  expect(screen.getAllByRole('listitem')).toHaveLength(1);
  expect(screen.queryByText(/Undecided/)).toBeNull();
});
