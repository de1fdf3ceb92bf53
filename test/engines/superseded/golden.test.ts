import { beforeAll, describe, expect, test } from 'vitest';
import { loadEngine } from '#server/platform/load-engine.ts';
import { currentEngine, engineOf } from '#shared/engine/engines.ts';
import { playedBy, RELEASED } from '#shared/engine/released.ts';
import { endOf } from '#shared/recording/recording.ts';
import { Replay } from '#shared/recording/replay.ts';
import { verifyRecording } from '#shared/recording/verify.ts';
import { DIGESTS, REPLAYED_DIFFERENTLY, GOLDEN, golden } from '../../support/golden.ts';
import { ENGINE_NUMBER } from '../../support/next-engine.ts';
import { sweepEvery } from '../../support/sweep.ts';

beforeAll(async () => {
  for (const engine of RELEASED) await loadEngine({ engine });
});

const headers = new Map(GOLDEN.map((file) => [file, golden(file).header]));
const engines = [...new Set([...headers.values()].map(({ engine }) => engine))];
const filesOf = (engine: number) => GOLDEN.filter((file) => headers.get(file).engine === engine);
/** Frozen engines cannot change, so CI replays a few recordings of each. Every engine has at least four. */
const replayed = engines.flatMap((engine) =>
  sweepEvery(
    5,
    filesOf(engine).filter((file) => !REPLAYED_DIFFERENTLY.has(file)),
    engine % 4,
  ),
);

describe('what was recorded is played for ever, by the engine that its header names', () => {
  test.each(replayed)('%s', (file) => {
    const recording = golden(file);
    const engine = engineOf(recording.header);
    expect(currentEngine.number).toBe(ENGINE_NUMBER);
    expect(engine).not.toBe(currentEngine);
    expect(engine.number).toBe(playedBy(recording.header.engine));
    expect(verifyRecording(recording)).toBeNull();
    expect(new Replay(recording).play(endOf(recording)).world.digest()).toBe(DIGESTS[file]);
  });

  test.each([...REPLAYED_DIFFERENTLY.keys()])(
    '%s, which is older, plays, and says where it differs',
    (file) => {
      const recording = golden(file);
      expect(recording.header.engine).toBeLessThan(RELEASED[0] ?? 0);
      expect(verifyRecording(recording)).toMatchObject({
        message: expect.stringContaining('digest') as string,
      });
    },
  );

  test('the sample has recordings of every engine', () => {
    expect(new Set(replayed.map((file) => headers.get(file).engine))).toEqual(new Set(engines));
  });

  test('there is one of every system of every released engine', () => {
    expect([...GOLDEN]).toEqual(Object.keys(DIGESTS).sort());
    for (const number of RELEASED) {
      const kept = new Set(filesOf(number).map((file) => headers.get(file).system));
      expect(engineOf({ engine: number }).systems.filter(({ id }) => !kept.has(id))).toEqual([]);
    }
  });
});
