import { cleanup, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import Results from '../../client/src/features/results/Results.svelte';
import type { ActResult } from '../../shared/wire/act-result.ts';

afterEach(cleanup);

const ID = '2026-12-18-abcdefgh';

function result(changes: Partial<ActResult>): ActResult {
  const writes = { ok: 9, fail: 7, info: 0, lost: 0 };
  return {
    system: 'etcd',
    workload: 'key-value',
    clusters: 1,
    recording: ID,
    writes,
    conflicts: 0,
    ...changes,
  };
}

/** What a screen says of one act, without the spaces between its parts. */
function textOf(element: Element | undefined): string {
  return (element?.textContent ?? '').replace(/\s+/g, ' ').trim();
}

test('every act has its system by name, what became of its writes, and the way to its replay', async () => {
  const lossy = { ok: 16, fail: 0, info: 1, lost: 5 };
  const next = result({
    system: 'cassandra',
    clusters: 20,
    recording: `${ID}-2-1`,
    writes: lossy,
    conflicts: 2,
  });
  render(Results, { acts: [[result({})], [next]] });
  // Titles are in the files of the systems, which take their time to come.
  await screen.findByText('Cassandra');
  const [first, , , , , second] = screen.getAllByRole('listitem');
  expect(textOf(first)).toBe('Act 1 etcd (Raft) Key–value Replay 9 OK 7 failed 0 unknown 0 lost');
  expect(textOf(second)).toBe(
    'Act 2 Cassandra Key–value, 20 clusters Replay 16 OK 0 failed 1 unknown 5 lost 2 conflicts',
  );
  const links = screen.getAllByRole('link', { name: /^Replay of act/ });
  expect(links.map((link) => link.getAttribute('href'))).toEqual([`/replay/${ID}`, `/replay/${ID}-2-1`]);
  expect(screen.getAllByRole('term').map(textOf)).toEqual(['OK', 'failed', 'unknown', 'lost']);
});

test('a class of one act needs no numbers, and one in which nobody wrote says so', async () => {
  const writes = { ok: 0, fail: 0, info: 0, lost: 0 };
  render(Results, { acts: [[result({ system: 'of-another-version', writes })]], links: false });
  expect(await screen.findByText('of-another-version')).toBeTruthy();
  expect(screen.queryByText(/^Act/)).toBeNull();
  expect(screen.queryByRole('link')).toBeNull();
  expect(screen.getByText('Nobody wrote anything.')).toBeTruthy();
});

test('acts without a write are left out, but not one whose writes all failed', () => {
  const writes = { ok: 0, fail: 0, info: 0, lost: 0 };
  const acts = [{ writes }, { writes: { ...writes, fail: 1 } }, {}, { writes }].map((changes, i) => [
    result({ ...changes, recording: `${ID}-${i + 1}-1` }),
  ]);
  render(Results, { acts });
  expect(screen.getAllByText(/^Act \d/).map(textOf)).toEqual(['Act 2', 'Act 3']);
});
