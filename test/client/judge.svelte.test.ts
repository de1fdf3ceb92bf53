import { cleanup, fireEvent, render, screen, within } from '@testing-library/svelte';
import { afterEach, describe, expect, test } from 'vitest';
import { momentsOf } from '#client/src/moments/key-moments.ts';
import { Analysis, type Bench } from '#client/src/features/analysis/analysis.svelte.ts';
import { LiveJudge } from '#client/src/features/analysis/live-judge.svelte.ts';
import { recordingText } from '#shared/recording/recording-text.ts';
import { Backfill } from '#client/src/features/analysis/backfill.svelte.ts';
import { LiveRun } from '#client/src/features/analysis/live-run.ts';
import { promisedIn, targetFieldsOf } from '#shared/analysis/targets.ts';
import type { Script } from '#shared/analysis/analysed-run.ts';
import { carryOut, type Order } from '#client/src/features/analysis/orders.ts';
import JudgePanel from '#client/src/features/analysis/JudgePanel.svelte';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { assess } from '#shared/analysis/situation.ts';
import type { Command, Entry } from '#shared/engine/command.ts';
import { Simulation } from '#shared/engine/simulation.ts';
import type { Header } from '#shared/engine/header.ts';

afterEach(cleanup);

const HEADER: Header = {
  format: 'quorum-call',
  version: 2,
  engine: ENGINE_NUMBER,
  id: 'judged',
  opened: null,
  system: 'dynamo',
  knobs: {},
  workload: 'key-value',
  seed: 3,
  nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
  groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5'] },
  network: { delay: 10, jitter: 5 },
};

const write = (node: string, value: string): Command => {
  return { kind: 'operate', node, operation: { kind: 'write', key: 'colour', value } };
};
const COMMANDS: readonly [number, Command][] = [
  [3000, write('n1', 'red')],
  [5000, { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false }],
  [8000, write('n4', 'blue')],
  [12_000, { kind: 'operate', node: 'n2', operation: { kind: 'read', key: 'colour' } }],
];
const SCRIPT: Script = {
  header: HEADER,
  entries: COMMANDS.map(([at, command], index) => ({ seq: index + 1, at, command, ref: null })),
  until: 20_000,
};

/** A worker that answers when it is told to. */
class Waiting implements Bench {
  onreport: Bench['onreport'] = () => undefined;
  readonly orders: Order[] = [];
  readonly #live = new LiveRun();
  post(order: Order): void {
    this.orders.push(order);
  }
  work(): void {
    for (const order of this.orders.splice(0)) carryOut(order, (report) => this.onreport(report), this.#live);
  }
  end(): void {
    this.orders.length = 0;
  }
}

function analysisWith(bench: Bench): Analysis {
  return new Analysis(promisedIn(SCRIPT.entries), () => bench);
}

describe('the judge', () => {
  test('works elsewhere, tells how far, and rests when all is said', () => {
    const bench = new Waiting();
    const analysis = analysisWith(bench);
    analysis.judge(SCRIPT);
    expect(analysis.work).toEqual({ kind: 'judge', share: 0 });
    expect(analysis.analysed).toBeNull();
    bench.work();
    expect(analysis.work).toBeNull();
    expect(analysis.analysed?.operations).toHaveLength(3);
  });

  test('is told of a live class what is new, and not while the last answer is awaited', () => {
    const bench = new Waiting();
    const live = new LiveJudge(() => bench);
    const simulation = new Simulation(HEADER);
    const tick = (at: number) => {
      simulation.advance(at);
      live.observe(simulation, assess(simulation));
      live.judge(simulation);
    };
    tick(1000);
    tick(2000);
    expect(bench.orders).toHaveLength(1);
    bench.work();
    SCRIPT.entries.slice(0, 1).forEach((entry) => simulation.apply(entry));
    tick(4000);
    const told = bench.orders.at(-1);
    expect(told?.kind === 'live' && [told.update.isResync, told.update.operations.length]).toEqual([
      false,
      1,
    ]);
  });

  test('who comes late, or was away, counts by side once the recording is recollected', async () => {
    const benches: Waiting[] = [];
    const open = () => {
      const bench = new Waiting();
      benches.push(bench);
      return bench;
    };
    const { header, entries } = SCRIPT;
    const simulation = new Simulation(header);
    entries.forEach((entry) => simulation.apply(entry));
    const horizon: Entry = { seq: 5, at: 12_000, command: { kind: 'horizon', until: 18_000 }, ref: null };
    const text = recordingText({ header, entries: [...entries, horizon] });
    const backfill = new Backfill(open, () => Promise.resolve(text));
    const live = new LiveJudge(open, backfill);
    const asked = () => {
      live.judge(simulation);
      benches[0]?.work();
      const sides = live.analysis?.analysed?.judgement.scorecard.sides ?? [];
      return sides.map(({ name, lasted, tally }) => [name, Math.round(lasted / 1000), tally.ok]);
    };
    live.observe(simulation, assess(simulation), true);
    simulation.advance(20_000);
    live.observe(simulation, assess(simulation));
    expect(live.since).toBe(20_000);
    expect(asked()).toEqual([
      ['A', 0, 0],
      ['B', 0, 0],
    ]);
    const fetched = backfill.load('judged');
    expect(backfill.share).toBe(0);
    await fetched;
    benches[1]?.work();
    expect(backfill.share).toBeNull();
    expect(momentsOf(backfill.recalled.entries)).toContainEqual({
      at: 5000,
      sign: 'cut',
      node: null,
      text: 'Cut A ↔ B',
    });
    expect(backfill.entriesWith(entries.slice(3)).map(({ seq }) => seq)).toEqual([1, 2, 3, 4]);
    simulation.advance(21_000);
    live.observe(simulation, assess(simulation));
    expect(asked()).toEqual([
      ['A + B', 5, 1],
      ['A', 16, 1],
      ['B', 16, 1],
    ]);
    simulation.advance(24_000);
    live.observe(simulation, assess(simulation), true);
    simulation.advance(30_000);
    live.observe(simulation, assess(simulation));
    expect([live.since, backfill.recalled]).toEqual([30_000, null]);
    const tooLate = backfill.load('judged');
    backfill.forget();
    await tooLate;
    expect([benches.length, backfill.share]).toEqual([2, null]);
  });

  test('knows what the class promised itself: what was said last counts', () => {
    const promise = (availabilityPerMille: number): Command => {
      return { kind: 'promise', availabilityPerMille, window: 500 };
    };
    const entries = [promise(900), promise(990)].map((command, i) => ({
      seq: i + 1,
      at: i,
      command,
      ref: null,
    }));
    expect(promisedIn(entries)).toEqual({ availability: 0.99, window: 500 });
    expect(targetFieldsOf({ availability: 0.99, window: 500 })).toEqual({
      availabilityPerMille: 990,
      window: 500,
    });
    const simulation = new Simulation(HEADER);
    entries.forEach((entry) => simulation.apply(entry));
    const live = new LiveJudge(() => new Waiting());
    live.observe(simulation, assess(simulation));
    expect(live.analysis?.targets).toEqual({ availability: 0.99, window: 500 });
  });
});

describe('the panel', () => {
  test('says what holds so far, what broke and when; a witness leads to its moment', async () => {
    const bench = new Waiting();
    const analysis = analysisWith(bench);
    analysis.judge(SCRIPT);
    bench.work();
    const sought: number[] = [];
    const props = { analysis, end: 20_000, onseek: (at: number) => sought.push(at), ontargets: null };
    const { rerender } = render(JudgePanel, { ...props, at: 20_000 });
    const item = screen.getAllByText('Linearizable')[0]?.closest('li');
    if (item === null || item === undefined) throw new Error('there is no verdict');
    within(item).getByText(/^violated/);
    within(item).getByText(/n2 read red at 12\.\d+ s, after n4's write of blue/);
    await fireEvent.click(within(item).getByRole('button', { name: /n2.*Read colour.*red/ }));
    const read = analysis.analysed?.operations.find(({ node }) => node === 'n2');
    expect(sought).toEqual([read?.returned]);
    await rerender({ ...props, at: 9000 });
    within(item).getByText(/^holds so far/);
    const sides = screen.getByRole('group', { name: 'By side' });
    const names = within(sides)
      .getAllByRole('columnheader')
      .map(({ textContent }) => textContent);
    const shares = within(within(sides).getByRole('row', { name: /^Available/ })).getAllByRole('cell');
    expect(shares[names.indexOf('B')]?.textContent).toBe('100 %');
  });
});
