import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { DIGESTS } from '../../support/golden.ts';

const file = 'etcd-5-shop.jsonl';

test('the replay command plays a recording of a released engine by that engine', async () => {
  const before = process.argv;
  const print = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  try {
    process.argv = ['node', 'replay', path.join(import.meta.dirname, '../../fixtures/golden', file)];
    await import('#server/cli/replay.ts');
    const outcome = JSON.parse(String(print.mock.calls[0]?.[0])) as { hash: string };
    expect(outcome.hash).toBe(DIGESTS[file]);
  } finally {
    process.argv = before;
    print.mockRestore();
  }
});
