import { describe, expect, test } from 'vitest';
import { fansOf } from '#client/src/diagrams/timeline/sequence/labels.ts';
import { layOutChart } from '#client/src/diagrams/timeline/sequence/layout.ts';
import { describeTimeline } from '#client/src/diagrams/timeline/describe.ts';
import type { Timeline } from '#shared/scene/timeline/model.ts';
import { BUILT_IN, check } from '../lessons/support.ts';
import { run, texts } from '../support/scenes.ts';

/** A built-in lesson's charts, by slide. */
function chartsOf(lesson: string): Record<string, Timeline> {
  const { plan, rehearsal } = check(BUILT_IN.find(({ id }) => id === lesson));
  const all = plan.slides.map(({ spec, run }, i) => [
    spec.id ?? spec.kind,
    rehearsal.stills[i].scenes.get(run)?.timeline,
  ]);
  return Object.fromEntries(all.filter(([, timeline]) => timeline?.sequence !== undefined));
}
const [commit, retries, continents] = [
  '20-coordinator-dies',
  '13-press-pay-again',
  '27-across-the-world',
].map(chartsOf);
const arrowsIn = ({ sequence }: Timeline) =>
  sequence.arrows.map(({ from, to, word, fate }) => `${from}>${to} ${word} ${fate}`);
const measure = (key: string) => ({ width: key.startsWith('fan') ? 2.5 : 4, height: 1.2 });
const WALL = { width: 50, height: 20 };

describe('the sequence view', () => {
  test('locks each account when its prepare arrives, and keeps it locked after the crash', () => {
    const { arrows, states } = commit.crash.sequence;
    const prepares = arrows.filter(({ word }) => word === 'prepare');
    expect(states.filter(({ isLocked }) => isLocked)).toMatchObject(
      prepares.map(({ to, ended }) => ({ lane: to, from: ended, until: null })),
    );
    expect(fansOf(arrows).map((fan) => fan.map((i) => arrows[i].word))).toEqual([
      ['prepare', 'prepare'],
      ['yes'],
      ['yes'],
    ]);
  });

  test('tells a screen reader what the restarted coordinator finds, and sends', () => {
    expect(describeTimeline(commit.restart)).toMatch(
      /log: no decision\..*“abort” from Coordinator to Bank A arrives/,
    );
  });

  test('tells a lost reply from a lost request', () => {
    const chart = retries['one-of-each'];
    expect(arrowsIn(chart)).toEqual(['n2>n1 add delivered', 'n1>n2 ok stopped', 'n2>n1 add stopped']);
    expect(chart.sequence.states.flatMap(({ holdings }) => texts(holdings[0].values))).toEqual(['20', '40']);
  });

  test('draws a retransmission from when it was resent, on lanes that it chooses itself', () => {
    const steps = [
      { at: 3000, do: 'cut', between: ['A', 'B'] },
      { at: 3500, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 4000, do: 'heal' },
    ];
    const cluster = run({ system: 'cassandra', nodes: 3, groups: { A: ['n1', 'n2'], B: ['n3'] }, steps });
    const { arrows } = cluster.at(5400, { view: { kind: 'sequence' }, since: 3000 }).timeline.sequence;
    expect(arrows.filter(({ to }) => to === 'n3').map(({ fate, sent }) => [fate, sent >= 4000])).toEqual([
      ['stopped', false],
      ['delivered', true],
    ]);
  });

  test('draws a value that is resent throughout a partition once stopped, and once delivered', () => {
    const steps = [
      { at: 2000, do: 'cut', between: ['A', 'B'] },
      { at: 3000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 5000, do: 'write', node: 'n2', key: 'colour', value: 'orange' },
      { at: 6990, do: 'heal' },
    ];
    const cluster = run({ system: 'last-write-wins', nodes: 2, groups: { A: ['n1'], B: ['n2'] }, steps });
    const view = { kind: 'sequence', messages: { hide: ['ok'] } };
    const { arrows } = cluster.at(7400, { view, since: 2000 }).timeline.sequence;
    expect(arrows.filter(({ from }) => from === 'n2').map(({ fate }) => fate)).toEqual([
      'stopped',
      'delivered',
    ]);
  });
});

describe('the layout', () => {
  test('on a wall keeps the order of all messages, and every text in the picture and clear of the others', () => {
    const overlaps = (a, b) =>
      Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > 0.1 &&
      Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > 0.1;
    for (const [id, chart] of [commit, retries, continents].flatMap(Object.entries)) {
      const { lines, texts, scale } = layOutChart(chart, chart.sequence, measure, WALL);
      const ends = chart.sequence.arrows.flatMap(({ sent, ended }, i) => [
        { at: sent, x: lines[i].start.x },
        { at: ended ?? Infinity, x: lines[i].end.x },
      ]);
      expect(
        ends.filter((a) => ends.some((b) => a.at < b.at && a.x >= b.x)),
        id,
      ).toEqual([]);
      const boxes = [...texts].filter(([key]) => key !== 'axis');
      expect(
        boxes.filter(([, a]) => boxes.some(([, b]) => a !== b && overlaps(a, b))),
        id,
      ).toEqual([]);
      expect(Math.max(...boxes.map(([, { x, width }]) => x + width)) * scale, id).toBeLessThan(WALL.width);
    }
  });

  test('draws the way to Asia nearly twice as long as the way to Europe', () => {
    const { script } = BUILT_IN.find(({ id }) => id === '27-across-the-world');
    const view = {
      kind: 'sequence',
      nodes: ['n1', 'n2', 'n3', 'n5'],
      messages: { hide: ['commit', 'heartbeat'] },
    };
    const chart = run(script).at(6160, { since: 6000, view }).timeline;
    const { lines, breaks } = layOutChart(chart, chart.sequence, measure, WALL);
    const [europe, asia] = ['n3', 'n5']
      .map((node) => lines[chart.sequence.arrows.findIndex(({ to }) => to === node)])
      .map(({ start, end }) => end.x - start.x);
    expect(asia / europe).toBeCloseTo(75 / 40, 0);
    expect(breaks).toEqual([]);
  });

  test('marks each pause that it compresses', () => {
    const chart = retries['lost-requests'];
    const { breaks } = layOutChart(chart, chart.sequence, measure, WALL);
    expect(breaks.map(({ ms }) => Math.round(ms / 1000))).toEqual([5, 5, 2]);
  });
});
