import { beforeAll, describe, expect, test } from 'vitest';
import { buildEngine } from '../../scripts/support/engine/build.ts';
import { readEngine } from '../../server/engines.ts';
import type { Engine } from '../../shared/engine/door.ts';
import { engine } from '../../shared/engine/engine.ts';
import { RELEASED } from '../../shared/engine/released.ts';
import { setupOf } from '../../shared/engine/setup.ts';
import { endOf, type Recording } from '../../shared/recording/recording.ts';
import { World } from '../../shared/sim/world.ts';
import { GOLDEN, golden } from '../support/golden.ts';
import { headerFor } from '../support/recordings.ts';
import { createChance, lifetimeOf, liveThrough } from '../support/runs.ts';

/*
 * The source must run exactly like the bundle of the same engine number. For a released engine that is its frozen file,
 * so any change in behaviour fails here. For an unreleased one it is the bundle that a release would freeze now.
 */
const SEEDS = [1, 2, 3, 4, 5];
const UNTIL = 12_000;
const { number } = engine;
const isReleased = RELEASED.includes(number);

const advice = isReleased
  ? `engine ${number} is released and now runs differently: set the number to ${number + 1} in shared/engine/number.ts`
  : `bundling changes how engine ${number} runs, so it cannot be released`;

async function loadBundle(): Promise<Engine> {
  if (isReleased) return readEngine(number);
  const scope = { quorumCallEngines: {} };
  new Function('globalThis', await buildEngine())(scope);
  return scope.quorumCallEngines[number];
}

/** Runs a recording's commands on any engine, leaving out those that it refuses. */
function rerun(target: Engine, recording: Recording) {
  const fold = target.fold({ ...recording.header, engine: number });
  for (const entry of recording.entries) {
    fold.advance(entry.at);
    if (fold.refuse(entry.command) === null) fold.apply({ ...entry, seq: fold.seq + 1 });
  }
  fold.advance(endOf(recording));
  return { applied: fold.seq, digest: fold.digest() };
}

describe('the source runs like the bundle of its engine number', () => {
  let bundle: Engine;
  beforeAll(async () => {
    bundle = await loadBundle();
  });

  test('both have the same systems and workloads', () => {
    const ids = ({ systems, workloads }: Engine) => [...systems, ...workloads].map(({ id }) => id);
    expect(ids(engine), advice).toEqual(ids(bundle));
  });

  test.each(engine.systems.map(({ id }) => id))('%s, under random faults', (id) => {
    for (const seed of SEEDS) {
      const header = headerFor(id, 5, seed);
      const world = new World(setupOf(header));
      const until = lifetimeOf(id, UNTIL);
      const commands = liveThrough(world, until, createChance(seed));
      const fold = bundle.fold(header);
      commands.forEach(({ at, command }, index) => fold.apply({ seq: index + 1, at, command, ref: null }));
      fold.advance(until);
      expect(world.digest(), `seed ${seed}: ${advice}`).toBe(fold.world.digest());
    }
  });

  // The golden recordings add what the random runs lack: other workloads, settings and membership changes.
  test.each(GOLDEN)('the commands of %s', (file) => {
    const recording = golden(file);
    const fromSource = rerun(engine, recording);
    expect(fromSource.applied).toBeGreaterThan(0);
    expect(fromSource, advice).toEqual(rerun(bundle, recording));
  });
});
