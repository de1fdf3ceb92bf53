import { describe, expect, test, vi } from 'vitest';
import { headlineOf } from '#client/src/features/change-past/change-text.ts';
import { loadEngine } from '#server/platform/load-engine.ts';
import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { RELEASED } from '#shared/engine/released.ts';
import { readRecording } from '#shared/recording/read.ts';
import { recordingText } from '#shared/recording/recording-text.ts';
import { Replay } from '#shared/recording/replay.ts';
import { RunComparer } from '#shared/what-if/compare-runs.ts';
import { isHarm } from '#shared/what-if/counters.ts';
import { golden, GOLDEN } from '../support/golden.ts';
import { canvasClass, plainClass, readsClass, regionsClass, shopClass } from './played-classes.ts';

vi.setConfig({ testTimeout: 120_000 });

function once<Played>(play: () => Promise<Played>) {
  let played: Promise<Played> | undefined;
  return () => (played ??= play());
}
const CLASSES = {
  'losing the quorum': once(() => canvasClass('etcd', 6, 1)),
  'split brain': once(() => canvasClass('last-write-wins')),
  'merging a conflict': once(() => canvasClass('vector-clock', 6, 1)),
  'Three regions': once(regionsClass),
  reads: once(readsClass),
  'the shop': once(shopClass),
  'free play on last write wins': once(() => plainClass('last-write-wins')),
  'free play on etcd': once(() => plainClass('etcd')),
};

function outcomeOf(source, edits) {
  const comparison = new RunComparer(source).compare(edits);
  expect(comparison).not.toHaveProperty('problem');
  return comparison.outcome;
}

const harmOf = ({ figures }) =>
  Object.entries(figures).reduce((sum, [figure, count]) => sum + (isHarm(figure) ? count : 0), 0);

describe.each(Object.entries(CLASSES))('%s', (_name, play) => {
  test('a what-if without a change equals the recording, and has the figures that the class saw', async () => {
    const chapters = await play();
    expect(chapters.length).toBeGreaterThan(0);
    for (const { source, seen, colours } of chapters) {
      const { original, changed, recording, span, wasRepaired } = outcomeOf(source, []);
      expect(original.figures).toMatchObject(seen);
      const { refused, unanswered, tooLate } = original.errorParts;
      expect(refused + unanswered + tooLate).toBe(original.figures.errors);
      expect(original.painting?.colours).toEqual(colours);
      expect(changed).toEqual(original);
      expect(wasRepaired).toBe(false);
      expect(recording.entries.slice(0, -1)).toEqual(
        source.recording.entries.filter(({ at }) => at <= span.until),
      );
    }
    expect(harmOf({ figures: chapters.at(-1).seen })).toBeGreaterThan(0);
  });

  test('a heal just after the cut does less harm, in a recording of its own that replays', async () => {
    const { source } = (await play()).at(-1);
    const before = recordingText(source.recording);
    const { from } = outcomeOf(source, []).original.cuts.at(-1);
    const { original, changed, recording, scope } = outcomeOf(source, [
      { kind: 'heal', at: from + 1000, link: null },
    ]);
    expect(harmOf(changed)).toBeLessThan(harmOf(original));
    expect(changed.cuts.at(-1)).toEqual({ from, until: from + 1000 });
    expect(recordingText(source.recording)).toBe(before);

    const saved = readRecording(recordingText(recording));
    expect(saved.damage).toBeNull();
    const replay = new Replay(saved.recording);
    replay.play(replay.end);
    expect(replay.disagreement).toBeNull();
    expect(recording.entries.filter(({ at, command }) => at > from && command.kind === 'heal')).toHaveLength(
      1,
    );
    expect(outcomeOf({ recording: saved.recording, scope }, []).original.figures).toEqual(changed.figures);
  });

  test('a node that is crashed during the cut restarts before the count', async () => {
    const { source } = (await play()).at(-1);
    const { from } = outcomeOf(source, []).original.cuts.at(-1);
    const [node] = source.recording.header.nodes;
    const { recording, wasRepaired } = outcomeOf(source, [{ kind: 'crash', at: from + 500, node }]);
    const replay = new Replay(recording);
    expect(replay.seek(from + 500).world.node(node).up).toBe(false);
    expect(replay.seek(replay.end).world.node(node).up).toBe(true);
    expect(isPartitioned(replay.simulation.world)).toBe(false);
    expect(wasRepaired).toBe(true);
  });

  test('it runs on another system', async () => {
    const { source } = (await play()).at(-1);
    const system = source.recording.header.system === 'etcd' ? 'last-write-wins' : 'etcd';
    const { original, changed } = outcomeOf(source, [{ kind: 'system', at: 0, system, knobs: {} }]);
    expect(changed.system.id).toBe(system);
    expect(Object.keys(changed.figures)).toEqual(Object.keys(original.figures));
    expect(changed.figures.errors > original.figures.errors).toBe(system === 'etcd');
  });
});

test('the headline leads with the totals of the chapter in view, and names what is paid for them', async () => {
  const [first, second] = await CLASSES['split brain']();
  const { until } = outcomeOf(first.source, []).original.cuts[0];
  const healed = outcomeOf(first.source, [{ kind: 'heal', at: until - 6000, link: null }]);
  expect(headlineOf(healed).text).toMatch(
    new RegExp(`^Healing 6 s earlier loses \\d+ strokes? instead of ${first.seen.lostStrokes}\\.$`),
  );
  const onEtcd = outcomeOf(second.source, [{ kind: 'system', at: 0, system: 'etcd', knobs: {} }]);
  expect(headlineOf(onEtcd)).toEqual({
    text: `Switching to “Wait for a majority” loses 0 strokes instead of ${second.seen.lostStrokes}.`,
    detail: `In return: ${onEtcd.changed.figures.errors} not served instead of 0. Students might have chosen differently.`,
  });
});

test('a change in a later round is too late for this one', async () => {
  const [first, second] = await CLASSES['split brain']();
  const { from } = outcomeOf(second.source, []).original.cuts[0];
  expect(new RunComparer(first.source).compare([{ kind: 'heal', at: from + 1000, link: null }])).toEqual({
    problem: { kind: 'too-late' },
  });
});

test.each([RELEASED[0], RELEASED.at(-1)])('a recording of engine %i can be changed', async (engine) => {
  await loadEngine({ engine });
  const recording = golden(GOLDEN.find((name) => name.startsWith(`etcd-${engine}`)));
  const comparer = new RunComparer({ recording, scope: null });
  const { original, changed } = comparer.compare([]).outcome;
  expect(changed).toEqual(original);
  const { outcome } = comparer.compare([{ kind: 'isolate', at: 1, node: recording.header.nodes[0] }]);
  expect(outcome.recording.header.engine).toBe(recording.header.engine);
  expect(outcome.changed.cuts[0].from).toBe(1);
});
