import { expect, test } from 'vitest';
import { judgeScript } from '#shared/analysis/analysed-run.ts';
import { compileScript } from '#shared/simulate/compile.ts';

test('the judge names a write that a failover has lost, and its node', () => {
  const until = 60_000;
  // n2 is the master of the key's slot.
  const script = compileScript({
    system: 'redis-cluster',
    seed: 7,
    nodes: 5,
    until,
    steps: [
      { at: 1000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 2000, do: 'isolate', node: 'n2' },
      { at: 3000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
      { at: 35_000, do: 'heal' },
    ],
  });
  const { judgement } = judgeScript(
    { ...script, until },
    { availability: null, window: null },
    () => undefined,
  );

  expect(judgement.anomalies).toContainEqual(
    expect.objectContaining({
      kind: 'lost acknowledged write',
      story: expect.stringMatching(/^On n2, “Write blue” was confirmed, then lost\./),
    }),
  );
});
