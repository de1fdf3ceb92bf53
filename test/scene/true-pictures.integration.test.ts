import { describe, expect, test } from 'vitest';
import { elementsOf } from '#client/src/diagrams/stage/elements.ts';
import { columnsOf } from '#client/src/diagrams/stage/layout/columns.ts';
import { layOut as layOutStage } from '#client/src/diagrams/stage/layout/layout.ts';
import { withAttempts } from '#client/src/diagrams/timeline/attempts.ts';
import { describeTimeline } from '#client/src/diagrams/timeline/describe.ts';
import { textKey } from '#client/src/diagrams/timeline/history/layout.ts';
import { layOutToScale } from '#client/src/diagrams/timeline/history/scaled-layout.ts';
import { axisLabel, isAboutDurations } from '#client/src/diagrams/timeline/history/time-scale.ts';
import { Moments } from '#client/src/diagrams/timeline/moments.ts';
import { layOutChart } from '#client/src/diagrams/timeline/sequence/layout.ts';
import { historyLines } from '#client/src/diagrams/timeline/upright/history-lines.ts';
import type { Scene } from '#shared/scene/scene.ts';
import { BUILT_IN, check } from '../lessons/support.ts';
import { nodeIn, run, texts } from '../support/scenes.ts';

/** A built-in lesson's pictures, by slide ID. Those of a comparison have the run's name after it. */
function picturesOf(number: string): Record<string, Scene> {
  const { plan, rehearsal } = check(BUILT_IN.find(({ id }) => id.startsWith(number)));
  return Object.fromEntries(
    plan.slides.flatMap(({ spec }, i) =>
      [...rehearsal.stills[i].scenes].map(([name, scene]) => [
        spec.kind === 'compare' ? `${spec.id} ${name}` : (spec.id ?? spec.kind),
        scene,
      ]),
    ),
  );
}
const [mongo, hbase, locks, repair, commit, designs] = ['15', '18', '22', '28', '32', '38'].map(picturesOf);

const WALL = { width: 50, height: 18 };
const measure = (key: string) => ({
  width: key.startsWith('name') ? 4 : key.startsWith('bar') ? 14 : 8,
  height: 1.4,
});
const onWall = (timeline) => layOutToScale(withAttempts(timeline), measure, WALL);
const endOf = ({ x, width }) => x + width;
const overlap = (a, b) =>
  Math.min(endOf(a), endOf(b)) - Math.max(a.x, b.x) > 0.01 &&
  Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > 0.01;

describe('a history with a long wait', () => {
  const { timeline } = hbase.result;

  test('draws 38 s more than forty times as long as 75 ms, on the wall and on a phone', () => {
    const [quick, slow] = timeline.bars.map(({ id }) => onWall(timeline).bars.get(textKey('bar', id)).width);
    expect(slow / quick).toBeGreaterThan(40);
    const [first, second] = historyLines(timeline).lines.filter(({ kind }) => kind === 'request');
    expect((second.until - second.from) / (first.until - first.from)).toBeGreaterThan(40);
  });

  test('has an axis on which its bar can be measured', () => {
    const { bars, times } = onWall(timeline);
    const [ten, twenty] = ['10 s', '20 s'].map(
      (wanted) => times.find(({ text }) => text.replace(/\s/, ' ') === wanted).x,
    );
    const { width } = bars.get(textKey('bar', timeline.bars[1].id));
    expect(Math.abs((10 * width) / (twenty - ten) - 38.4)).toBeLessThan(1);
  });

  test('keeps the order of its requests, and every text in the picture, on its pole and clear of the rest', () => {
    const timelines = [mongo, hbase, locks, designs]
      .flatMap(Object.values)
      .flatMap(({ timeline }) =>
        timeline && !timeline.sequence && isAboutDurations(timeline) ? timeline : [],
      );
    expect(timelines.length).toBeGreaterThan(7);
    for (const one of timelines) {
      const { texts, bars, shapes, scale } = onWall(one);
      const boxes = [...texts.values(), ...bars.values()];
      expect(boxes.filter((a) => boxes.some((b) => a !== b && overlap(a, b)))).toEqual([]);
      expect(Math.min(...boxes.flatMap(({ x, y }) => [x, y]))).toBeGreaterThanOrEqual(0);
      expect(Math.max(...boxes.map(endOf)) * scale).toBeLessThan(WALL.width + 0.05);
      expect(Math.max(...boxes.map(({ y, height }) => y + height)) * scale).toBeLessThan(WALL.height + 0.05);
      const touches = (pole, box) => overlap({ ...pole, x: pole.x - 0.05, width: 0.1 }, box);
      for (const [key, bar] of bars)
        expect(
          shapes.some((pole) => pole.kind === 'pole' && touches(pole, bar) && touches(pole, texts.get(key))),
        ).toBe(true);
      const sent = one.bars.filter(({ mark }) => mark !== 'planned');
      const boxOf = ({ id }) => bars.get(textKey('bar', id));
      for (const a of sent) for (const b of sent) expect(endOf(boxOf(a)) < boxOf(b).x).toBe(a.until < b.from);
    }
  });

  test('differs from one of quick requests, whose axis says that it is not to scale', () => {
    expect([timeline, mongo.failover.timeline].map(axisLabel)).toEqual(['time →', 'time (not to scale) →']);
  });
});

describe('a retried request', () => {
  test('is not confirmed by the cut-off primary, but by the new one after the heal', () => {
    const { timeline } = mongo['compare majority'];
    const [first, retry] = timeline.bars[0].attempts;
    expect(first).toMatchObject({ label: 'first sent to n1', outcome: 'not confirmed', from: 21_000 });
    expect(retry).toMatchObject({ label: 'then retried at n4, the new primary', mark: 'ok' });
    expect(timeline.bars[0].outcome).toMatch(/^OK from n4 after 26\ss$/);
    const { script, runs } = BUILT_IN.find(({ id }) => id.startsWith('15'));
    const cluster = run({ ...script, ...runs.majority });
    const roleAt = (time: number) => (cluster.at(time), cluster.simulation.world.view('n1').role);
    expect([first.until - 1, first.until + 1].map(roleAt)).toEqual(['leader', 'follower']);
    const { lines } = historyLines(timeline);
    expect(lines.map(({ kind }) => kind)).toEqual(['fault', 'request', 'attempt', 'recovery', 'attempt']);
    expect(describeTimeline(timeline)).toContain(
      'first sent to n1: not confirmed, then retried at n4, the new primary: OK',
    );
  });

  test('shows the server that had crashed and then its successor, side by side under the whole wait', () => {
    const { timeline } = hbase.result;
    const [apple, juice] = timeline.bars;
    expect(apple.attempts).toBeUndefined();
    expect(juice.attempts.map(({ label, outcome }) => `${label}: ${outcome}`)).toEqual([
      'first sent to n4: unanswered',
      'then retried at n5: OK',
    ]);
    const [, whole, first, retry] = onWall(timeline).bars.values();
    expect(first.y).toBe(retry.y);
    expect(first.y).toBeGreaterThan(whole.y);
    expect(endOf(retry)).toBe(endOf(whole));
  });
});

describe('a lease', () => {
  test('runs to its expiry in a question, and ends before the next holder asks for it', () => {
    const { timeline } = locks.question;
    const lease = timeline.bands.findIndex(({ kind }) => kind === 'lease');
    const happened = locks.check.timeline.bands.find(({ kind }) => kind === 'lease');
    expect(timeline.bands[lease].until).toBe(happened.until);
    const { faults, bars } = onWall(timeline);
    const [held, frozen] = [lease, 1 - lease].map((index) => faults.find(({ band }) => band === index));
    expect((endOf(held) - frozen.x) / frozen.width).toBeCloseTo(9.35 / 15, 1);
    expect(Math.min(...[...bars.values()].map(({ x }) => x))).toBeGreaterThan(endOf(held));
  });

  test('that is older than the picture begins before its holder’s first request there', () => {
    const { timeline } = locks.fencing;
    const moments = new Moments(timeline);
    const lease = timeline.bands.find(({ kind }) => kind === 'lease');
    expect(moments.span(lease).from).toBeLessThan(moments.span(timeline.bars[0]).from);
  });

  test('has its token on each write, and the highest at the storage, only if that checks them', () => {
    const said = ({ timeline: { sequence } }: Scene) => [
      ...sequence.arrows.flatMap(({ word }) => word ?? []),
      ...sequence.states.flatMap(({ notes }) => texts(notes)),
    ];
    expect(said(locks.fencing)).toEqual([
      'token 2',
      'token 1',
      'old token',
      'highest token: 1',
      'highest token: 2',
    ]);
    expect(said(locks.result)).toEqual([]);
  });
});

test('a repair finds a difference, and then makes one transfer', () => {
  const { arrows } = repair['anti-entropy'].timeline.sequence;
  expect(arrows.map(({ from, word, values }) => [from, word, ...texts(values)].join(' '))).toEqual([
    'n1 compare',
    'n2 checksum differs',
    'n1 copy?',
    'n2 repair blue',
  ]);
});

test('a repair of equal copies reports no difference', () => {
  const steps = [
    { at: 2000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
    { at: 4000, do: 'sync', node: 'n1', key: 'colour' },
  ];
  const view = { kind: 'sequence', messages: { show: ['compare'] } };
  const { arrows } = run({ system: 'cassandra', steps }).at(5000, { view, since: 4000 }).timeline.sequence;
  expect(new Set(arrows.map(({ word }) => word))).toEqual(new Set(['compare']));
});

test('two-phase commit by hand shows the vote and the lock that it asks about, and its nodes in order', () => {
  const { arrows, states } = commit.question.timeline.sequence;
  expect(arrows.map(({ word, fate }) => `${word} ${fate}`)).toEqual(['prepare delivered', 'yes delivered']);
  expect(states.at(-1)).toMatchObject({ lane: 'n3', isLocked: true, until: null });
  expect(commit['restart-2'].row.columns.map(({ id }) => id)).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
});

test('a guess in doubt is lucky or wrong, and never gets a tick', () => {
  const { script, runs } = BUILT_IN.find(({ id }) => id.startsWith('32'));
  const scene = run({ ...script, ...runs.abort }).at(12_000, { view: { kind: 'accounts' }, since: 5000 });
  expect(['n3', 'n5'].map((node) => nodeIn(scene, node).notes.at(-1).badge)).toMatchObject([
    { text: 'wrong guess: abort', icon: 'refused' },
    { text: 'lucky guess: abort', icon: 'unanswered' },
  ]);
});

test('pauses too close for a label each are labelled with their sum', () => {
  const { timeline } = locks.fencing;
  const { breaks } = layOutChart(timeline, timeline.sequence, measure, WALL);
  expect(breaks).toHaveLength(2);
  expect(breaks.filter(({ hasLabel }) => hasLabel).map(({ ms }) => Math.round(ms / 1000))).toEqual([4]);
});

describe('the design problems', () => {
  test('keep both orders from the US under the US', () => {
    const scene = designs.shop;
    const elements = elementsOf(scene);
    const room = { box: WALL, sizes: new Map(), scale: 1, growing: null };
    const { places } = layOutStage(elements, columnsOf(scene, elements, false), 0, room);
    const [orders, europe] = ['requests n1', 'copy n2'].map((key) => places.get(key));
    expect(orders.x + orders.width / 2).toBeLessThan(europe.x - europe.width / 2);
  });

  test('mark an old balance as stale, like an old page', () => {
    const anomalies = ['cache-cost', 'bank-cost'].map((id) => nodeIn(designs[id], 'n3').requests[0].anomaly);
    expect(anomalies).toEqual(['stale read', 'stale read']);
  });

  test.each(['cache-cost', 'feed', 'primary', 'post'])(
    'draw the messages that the slide %s speaks of',
    (id) => {
      expect(designs[id].story.steps.filter(({ kind }) => kind === 'message')).not.toEqual([]);
    },
  );
});
