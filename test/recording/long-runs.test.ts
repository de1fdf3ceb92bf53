import { expect, test } from 'vitest';
import type { Line } from '#shared/recording/codec.ts';
import { CHECKPOINT_EVERY } from '#shared/recording/recording.ts';
import { runScript } from '#shared/simulate/run.ts';
import { parseScript } from '#shared/simulate/script.ts';

const MINUTES = 5;

/** When the checkpoints of a run were taken, virtual milliseconds. `every`: the time between two operations. */
function checkpointsOf(nodes: number, every: number): number[] {
  const taken: number[] = [];
  const script = parseScript(
    JSON.stringify({
      system: 'single-copy',
      nodes,
      seed: 1,
      workload: 'key-value',
      load: { every },
      steps: [],
      until: MINUTES * 60_000,
    }),
  );
  runScript(script, (line: Line) => {
    if (line.line === 'checkpoint') taken.push(line.at);
  });
  return taken;
}

test('checkpoints of a lesson are where a reader expects them', () => {
  const regular = Array.from({ length: MINUTES * 6 }, (_, i) => (i + 1) * CHECKPOINT_EVERY);
  expect(checkpointsOf(5, 2000)).toEqual(regular);
});

test('checkpoints lie further apart the more a run has grown to, so that it costs what it lasts', () => {
  const taken = checkpointsOf(50, 250);
  const gaps = taken.slice(1, -1).map((at, i) => at - (taken[i] ?? 0));
  expect(gaps[0]).toBe(CHECKPOINT_EVERY);
  expect(gaps.at(-1)).toBeGreaterThanOrEqual(3 * CHECKPOINT_EVERY);
  expect(gaps).toEqual([...gaps].sort((a, b) => a - b));
});
