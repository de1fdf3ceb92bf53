import { describe, expect, test } from 'vitest';
import { readEngine } from '#server/platform/load-engine.ts';
import { fatesOf } from '#shared/analysis/fates/fates.ts';
import { withWitness } from '#shared/engine/witness/with-witness.ts';
import { Replay } from '#shared/recording/replay.ts';
import { verifyRecording } from '#shared/recording/verify.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { runScript } from '#shared/simulate/run.ts';
import { record, recordingOf } from '../../support/recordings.ts';

const write = (at, node, value) => ({ at, do: 'write', node, key: 'x', value });
const fateNames = (simulation) => [...fatesOf(simulation).values()].map(({ fate }) => fate);

/** Red is confirmed, and its only copy is lost while blue is on its way. */
const LOST_DISK = {
  system: 'single-copy',
  seed: 1,
  nodes: 5,
  until: 25_000,
  steps: [
    write(1000, 'n4', 'red'),
    { at: 1500, do: 'link', from: 'n5', to: ['n1', 'n2', 'n3'], delay: 400 },
    write(2000, 'n5', 'blue'),
    { at: 2100, do: 'crash', node: 'n1', disk: 'lost' },
    { at: 2110, do: 'restart', node: 'n1' },
    { at: 2200, do: 'read', node: 'n4', key: 'x' },
  ],
};

describe('a write that is lost with its disk while another is in flight', () => {
  const { header, entries } = compileScript(LOST_DISK);

  test('is lost, and replaced if the disk survives', () => {
    expect(fateNames(runScript(LOST_DISK))).toEqual(['lost', 'kept']);
    const steps = LOST_DISK.steps.map((step) => (step.do === 'crash' ? { ...step, disk: 'kept' } : step));
    expect(fateNames(runScript({ ...LOST_DISK, steps }))).toEqual(['replaced', 'kept']);
  });

  test('is lost in a recording whose checkpoints have no witness', () => {
    const recording = recordingOf(record(header, entries, LOST_DISK.until, 10_000));
    const replay = new Replay(recording);
    expect(replay.states.before(replay.end).state).not.toHaveProperty('witness');
    expect(fateNames(replay.seek(replay.end))).toEqual(['lost', 'kept']);
    expect(verifyRecording(recording)).toBe(null);
  });

  test('is lost after seeking through its own checkpoints, also if their snapshots are damaged', () => {
    const lines = [];
    runScript(LOST_DISK, (line) => lines.push(line));
    const damaged = JSON.parse(JSON.stringify(lines).replaceAll('"copies":[]', '"copies":7'));
    expect(damaged).not.toEqual(lines);
    for (const recording of [recordingOf(lines), recordingOf(damaged)])
      expect(fateNames(new Replay(recording).seek(LOST_DISK.until))).toEqual(['lost', 'kept']);
    expect(verifyRecording(recordingOf(lines))).toBe(null);
  });

  test.each([6, 9])('is lost on engine %i', async (number) => {
    const simulation = withWitness(await readEngine(number)).fold({ ...header, engine: number, knobs: {} });
    for (const entry of entries) simulation.apply(entry);
    simulation.advance(LOST_DISK.until);
    expect(fateNames(simulation)).toEqual(['lost', 'kept']);
  });
});
