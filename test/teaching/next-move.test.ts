import { expect, test } from 'vitest';
import { NO_NARRATIVE } from '#shared/analysis/narrative/model.ts';
import { assess } from '#shared/analysis/situation.ts';
import { nextMove } from '#shared/teaching/guidance/next-move.ts';
import { CUT, GuidedRun, HEAL } from '../support/guided-run.ts';

test('a console whose narrative has not reached the cut does not suggest cutting', () => {
  const run = new GuidedRun('last-write-wins', 'key-value').give(CUT).wait(1000).give(HEAL).wait(1000);
  const healed = run.narrative;
  expect(run.move).toEqual({ kind: 'cut' });
  const { simulation } = run.give(CUT).wait(1000);
  for (const behind of [NO_NARRATIVE, healed])
    expect(nextMove(behind, simulation, assess(simulation))).toMatchObject({ kind: 'write', sides: 'both' });
});
