import { expect, test } from 'vitest';
import { LiveNarrative } from '#client/src/live/live-narrative.svelte.ts';
import { LiveMoments } from '#client/src/pages/console/state/live-moments.svelte.ts';
import { assess } from '#shared/analysis/situation.ts';
import { Simulation } from '#shared/engine/simulation.ts';
import { CUT_AB, HEADER, Run } from './console-support.ts';

/** Fed by the narrator, as on the console. */
class NarratedMoments extends LiveMoments {
  readonly narrative = new LiveNarrative();

  override observe(simulation, entries): void {
    this.narrative.observe(simulation, assess(simulation));
    super.observe(simulation, entries, this.narrative.current.lines);
  }
}

function texts(moments: LiveMoments): string[] {
  return moments.list.map(({ sign }) => sign ?? '');
}

test('who leads, what people did and what turned, each once and in order', () => {
  const [run, moments] = [new Run().advance(3000), new NarratedMoments()];
  moments.observe(run.simulation, run.entries);
  expect(texts(moments)).toEqual(['leader']);
  run.give(CUT_AB).advance(3500);
  moments.observe(run.simulation, run.entries);
  moments.observe(run.simulation, run.entries);
  expect(texts(moments)).toEqual(['leader', 'cut', 'no-quorum']);
});

test('a recording that comes anew with a later beginning takes nothing away, and repeats nothing', () => {
  const [run, moments] = [new Run().advance(3000), new NarratedMoments()];
  run.give(CUT_AB).advance(3500);
  moments.observe(run.simulation, run.entries);
  const before = texts(moments);
  const later = new Simulation(HEADER, run.simulation.save());
  later.advance(4500);
  moments.observe(later, []);
  expect(texts(moments).slice(0, before.length)).toEqual(before);
  expect(texts(moments).filter((sign) => sign === 'no-quorum')).toHaveLength(1);
});

test('what is recalled stands in place of what a page that came late made of it', () => {
  const [run, whole, late] = [new Run().advance(3000), new NarratedMoments(), new NarratedMoments()];
  run.give(CUT_AB);
  for (const at of [3500, 4000, 4500]) {
    run.advance(at);
    whole.observe(run.simulation, run.entries);
  }
  late.observe(run.simulation, run.entries);
  expect(late.list.find(({ sign }) => sign === 'no-quorum')?.at).toBe(4500);
  late.backfill(run.entries, 4500);
  late.narrative.backfill({ narrative: whole.narrative.current, until: 4500 });
  late.observe(run.simulation, run.entries);
  expect(late.list).toEqual(whole.list);
});
