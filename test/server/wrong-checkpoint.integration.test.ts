import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, expect, test, vi } from 'vitest';
import { loadEngine } from '#server/platform/load-engine.ts';
import { encodeLine } from '#shared/recording/codec.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { readRecording } from '#shared/recording/read.ts';
import { entryLine, type Recording } from '#shared/recording/recording.ts';
import { Replay } from '#shared/recording/replay.ts';
import { verifyRecording } from '#shared/recording/verify.ts';
import { headerFor } from '../support/recordings.ts';
import { ReopenedClass } from '../support/reopening.ts';

/** Written by release 0.1.0: the last checkpoint, at 30 s, keeps a state that the run never had. */
const FILE = path.resolve(import.meta.dirname, '../fixtures/wrong-checkpoint.jsonl');
const WRONG = { line: 125, at: 30_000 };

const original = JSON.stringify;

/** The engine of that release. */
beforeAll(() => loadEngine({ engine: 5 }));

/** The recording, and a quiet time after it: so long that a class is opened from its last checkpoint. */
async function read(): Promise<{ text: string; recording: Recording }> {
  const text = await readFile(FILE, 'utf8');
  const { recording, chain } = readRecording(text);
  if (recording === null) throw new Error('the fixture cannot be read');
  const last = recording.entries.at(-1);
  const seq = (last?.seq ?? 0) + 1;
  const entry = { seq, at: last?.at ?? 0, command: { kind: 'horizon', until: 170_000 }, ref: null } as const;
  recording.entries.push(entry);
  return { text: `${text}${encodeLine(entryLine(entry), chain).text}\n`, recording };
}

function replayTo({ header, entries }: Recording, at: number): string {
  const simulation = createSimulation(header);
  for (const entry of entries) if (entry.at <= at) simulation.apply(entry);
  simulation.advance(at);
  return simulation.digest();
}

test('a class whose recording has a wrong checkpoint opens, goes on, and has right ones from then on', async () => {
  const { text, recording } = await read();
  const lesson = await ReopenedClass.of(text);
  expect(lesson.opened.wrongCheckpoint).toMatchObject({ at: WRONG.at });
  expect(lesson.opened.simulation.digest()).toBe(replayTo(recording, 170_000));
  await lesson.live(150_000);
  expect(lesson.leftOut).toEqual([]);
  await lesson.reopen();
  const grown = readRecording(lesson.lines.join('')).recording as Recording;
  const now = lesson.opened.simulation.now;
  expect(now).toBeGreaterThan(310_000);
  expect(lesson.opened.wrongCheckpoint).toBeNull();
  expect(lesson.opened.simulation.digest()).toBe(replayTo(grown, now));
});

test('the replay shows what the entries say, whatever a checkpoint keeps; verifying names it', async () => {
  const { recording } = await read();
  const replay = new Replay(recording);
  for (const at of [170_000, 30_001, 20_500, 35_000]) {
    expect(replay.seek(at).digest()).toBe(replayTo(recording, at));
  }
  expect(replay.disagreement).toBeNull();
  expect(verifyRecording(recording)).toMatchObject(WRONG);
});

test('a checkpoint that cannot be taken is left out, and the next one can be used again', async () => {
  const lesson = await ReopenedClass.start(headerFor('etcd', 3));
  await lesson.live(11_000);
  const { simulation } = lesson.opened;
  const state = vi.spyOn(simulation, 'state', 'get').mockImplementationOnce(() => {
    throw new RangeError('by the test');
  });
  await lesson.live(10_000);
  expect(state).toHaveBeenCalled();
  await lesson.live(20_000);
  expect(lesson.leftOut).toMatchObject([{ message: 'by the test' }]);
  const { recording } = readRecording(lesson.lines.join(''));
  expect(recording?.checkpoints.map(({ at }) => at)).toEqual([10_000, 30_000, 40_000]);
  expect(recording && verifyRecording(recording)).toBeNull();
});

test('a checkpoint that cannot be written as text is left out, and its entries are written', async () => {
  const lesson = await ReopenedClass.start(headerFor('etcd', 3));
  const stringify = vi.spyOn(JSON, 'stringify').mockImplementation(((value: { line?: string } | null) => {
    if (value?.line === 'checkpoint') throw new RangeError('Invalid string length');
    return original(value);
  }) as typeof JSON.stringify);
  await lesson.live(11_000);
  stringify.mockRestore();
  await lesson.live(11_000);
  // When it is due, and not at every entry.
  expect(lesson.leftOut).toHaveLength(1);
  const { recording, damage } = readRecording(lesson.lines.join(''));
  expect(damage).toBeNull();
  expect(recording?.entries).toHaveLength(lesson.opened.simulation.seq);
  expect(recording?.checkpoints).toHaveLength(1);
  expect(recording && verifyRecording(recording)).toBeNull();
});
