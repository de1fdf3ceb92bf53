import { describe, expect, test } from 'vitest';
import { layOut, textKey } from '#client/src/diagrams/timeline/history/layout.ts';
import type { Box } from '#client/src/diagrams/timeline/measure.ts';
import { describeTimeline } from '#client/src/diagrams/timeline/describe.ts';
import { judgeableOf } from '#shared/histories/judgeable.ts';
import { checkParts } from '#shared/checker/check.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import type { SceneOptions } from '#shared/scene/model.ts';
import type { Timeline } from '#shared/scene/timeline/model.ts';
import { timelineOf } from '#shared/scene/timeline/timeline.ts';
import type { View } from '#shared/scene/view.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import type { Script, ScriptStep } from '#shared/simulate/script.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { rehearse } from '#shared/teaching/rehearsal/rehearsal.ts';
import { stepsOf } from '#shared/teaching/planning/steps.ts';
import { run } from '../support/scenes.ts';

const write = (at: number, node: string, value: string): ScriptStep => ({
  at,
  do: 'write',
  node,
  key: 'colour',
  value,
});
const read = (at: number, node: string): ScriptStep => ({ at, do: 'read', node, key: 'colour' });
const cut = (at: number): ScriptStep => ({ at, do: 'cut', between: ['A', 'B'] });
const STALE = {
  system: 'last-write-wins',
  steps: [
    write(1000, 'n3', 'red'),
    cut(3000),
    write(4000, 'n4', 'green'),
    read(6000, 'n1'),
    { at: 8000, do: 'heal' },
  ],
} satisfies Partial<Script>;

function play(script: Parameters<typeof run>[0]) {
  const cluster = run(script);
  const groups = { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] };
  const steps = stepsOf(compileScript({ seed: 1, nodes: 5, groups, until: 200_000, ...script }));
  const at = (time: number, view: Partial<View> = {}, options: Partial<SceneOptions> = {}): Timeline =>
    cluster.at(time, { view: { kind: 'timeline', ...view }, steps, ...options }).timeline!;
  return { ...cluster, at };
}

const spans = ({ bands }: Timeline) => bands.map(({ label, from, until }) => [label, from, until]);
const unexplained = ({ copy }: Timeline) =>
  copy?.filter(({ isExplained }) => !isExplained).map(({ bar }) => bar);

describe('the timeline view', () => {
  test('shows a healed partition, its sides, and the read that one copy cannot explain', () => {
    const timeline = play(STALE).at(7000, { singleCopy: true });
    expect(timeline.bands).toMatchObject([
      { label: 'partition', from: 3000, until: null, sides: [['n1'], ['n3', 'n4']] },
    ]);
    expect(timeline.bars.map(({ anomaly }) => anomaly)).toEqual([null, null, 'stale read']);
    expect(describeTimeline(timeline)).toContain(
      'One copy would hold red, then green. It cannot explain “Read colour” by n1.',
    );
    expect(spans(play(STALE).at(9000))).toEqual([['partition', 3000, 8000]]);
  });

  test('a question shows what is planned, and no verdict', () => {
    const cluster = play({ ...STALE, steps: [...STALE.steps, read(9000, 'n2')] });
    cluster.at(7000);
    const timeline = cluster.at(
      7000,
      { singleCopy: true },
      { planned: cluster.planned(), plannedAt: [8000, 9000] },
    );
    expect(timeline.copy).toBeNull();
    expect(timeline.bars.flatMap(({ anomaly }) => anomaly ?? [])).toEqual([]);
    expect(timeline.bars.at(-1)).toMatchObject({ mark: 'planned', from: 9000, got: [] });
    expect(spans(timeline)).toEqual([['partition', 3000, 8000]]);
  });

  test('a fault that is not in the script is still drawn', () => {
    const timeline = play(STALE).at(7000, {}, { steps: [] });
    expect(spans(timeline)).toEqual([['partition', 7000, null]]);
  });

  test('names the direction of a one-way cut, and draws a crash in its lane', () => {
    const steps: ScriptStep[] = [
      { at: 1000, do: 'cut', from: 'n1', to: 'n2' },
      write(2000, 'n2', 'red'),
      { at: 3000, do: 'crash', node: 'n3' },
      { at: 4000, do: 'restart', node: 'n3' },
    ];
    expect(spans(play({ system: 'single-copy', steps }).at(9000))).toEqual([
      ['blocked: n1 → n2', 1000, null],
      ['crashed', 3000, 4000],
    ]);
  });

  test('a lease expires when the lock service says so', () => {
    const steps: ScriptStep[] = [
      { at: 1000, do: 'lock', node: 'n3', key: 'printer' },
      { at: 9000, do: 'pause', node: 'n3' },
    ];
    const cluster = play({ system: 'lease', workload: 'lock', steps });
    const lease = cluster.at(25_000).bands.find(({ kind }) => kind === 'lease');
    const [, expiry] = /until (\d+)/.exec(cluster.simulation.world.view('n1').facts.join())!;
    expect(Math.abs(lease!.until! - Number(expiry))).toBeLessThan(50);
  });

  test('background load becomes ticks, on the right side of the partition', () => {
    const load = { from: 3000, until: 9000, every: 100 };
    const timeline = play({ system: 'single-copy', steps: [cut(6050)], load }).at(20_000);
    const ticks = timeline.lanes.slice(2).flatMap((lane) => lane.ticks);
    expect(timeline.bars).toEqual([]);
    expect(ticks.filter(({ isOk }) => !isOk).length).toBeGreaterThan(5);
    expect(ticks.filter(({ at, isOk }) => at >= 6050 && isOk)).toEqual([]);
  });

  test('a lesson gives each compared run its own faults', () => {
    const facts = LESSONS.find(({ id }) => id.startsWith('26'))!;
    const view = { kind: 'timeline' } as const;
    const slides = facts.slides!.map((slide) =>
      slide.kind === 'compare' ? { ...slide, view, tableOnly: false } : slide,
    );
    const plan = planOf({ ...facts, slides, words: english[facts.id]! });
    const { scenes } = rehearse(plan).stills[plan.slides.findIndex(({ spec }) => spec.kind === 'compare')]!;
    expect(['main', 'busy'].map((name) => scenes.get(name)?.timeline?.bands[0]?.kind)).toEqual([
      'partition',
      'slow',
    ]);
  });
});

/** Seeded histories of up to eight requests on three nodes, with many ties and overlaps. */
function* histories(count: number): Generator<OperationRecord[]> {
  let state = 7;
  const below = (limit: number): number => (state = (state * 48_271) % 2_147_483_647) % limit;
  for (let i = 0; i < count; i++) {
    yield Array.from({ length: 3 + below(6) }, (_, index): OperationRecord => {
      const isWrite = index === 0 || below(2) === 0;
      const value = ['red', 'blue', 'green'][below(3)]!;
      const invoked = below(12) * 10;
      const outcome = index > 0 && below(5) === 0 ? (['fail', 'info'] as const)[below(2)]! : 'ok';
      return {
        id: `op-${index}`,
        node: `n${1 + below(3)}`,
        key: 'colour',
        options: null,
        invoked,
        kind: isWrite ? 'write' : 'read',
        value: isWrite ? value : null,
        returned: invoked + [0, 10, 30, 10_000][below(4)]!,
        class: outcome,
        error: outcome === 'ok' ? null : 'timeout',
        result: outcome !== 'ok' ? null : isWrite ? {} : { value },
      };
    }).sort((a, b) => a.invoked - b.invoked);
  }
}

describe('any history', () => {
  test('has an impossible read exactly when the checker finds it not linearizable', () => {
    const { header } = run(STALE).simulation;
    const verdicts = new Set<boolean>();
    for (const operations of histories(200)) {
      const isViolated =
        checkParts(judgeableOf({ header, operations }).parts, 'linearizable').verdict === 'violated';
      expect(unexplained(timelineOf(operations, { history: operations }))!.length > 0).toBe(isViolated);
      verdicts.add(isViolated);
    }
    expect(verdicts.size).toBe(2);
  });

  test('is laid out with its order and overlaps, and no text on another', () => {
    const measure = (key: string) => ({
      width: key === '' ? 0 : key.startsWith('bar') ? 7 : 5,
      height: key === '' ? 0 : key.startsWith('remarks') ? 2.4 : 1.2,
    });
    const overlaps = (a: Box, b: Box): boolean =>
      Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > 0.01 &&
      Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > 0.01;
    for (const operations of histories(60)) {
      const timeline = timelineOf(operations, { history: operations });
      const { texts, scale } = layOut(timeline, measure, { width: 49, height: 20 });
      const boxOf = (id: string): Box => texts.get(textKey('bar', id))!;
      const wrong = operations.flatMap((a) =>
        operations.filter(
          (b) => a.returned! < b.invoked !== boxOf(a.id).x + boxOf(a.id).width < boxOf(b.id).x,
        ),
      );
      expect(wrong).toEqual([]);
      const boxes = [...texts.values()];
      expect(boxes.filter((a) => boxes.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
      expect(Math.max(...boxes.map(({ x, width }) => x + width)) * scale).toBeLessThan(49.01);
      expect(Math.max(...boxes.map(({ y, height }) => y + height)) * scale).toBeLessThan(20.01);
    }
  });
});
