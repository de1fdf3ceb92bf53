import { contrastOf } from '#shared/analysis/narrative/contrast.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { whatIf, type Change } from '#shared/recording/what-if.ts';
import { sceneOf, type Scene } from '#shared/scene/scene.ts';
import type { Script } from '#shared/analysis/analysed-run.ts';
import { judgeWords as words } from './words.ts';

/** What a change would have meant for the class's own requests: one sentence, and both runs at one virtual time. */
export type Comparison = {
  readonly sentence: string;
  readonly at: number;
  /** The original first. */
  readonly pictures: readonly { readonly title: string; readonly scene: Scene }[];
};

/** Throws HeaderError for invalid settings. */
export function compareRuns(script: Script, change: Change): Comparison {
  const whole = whatIf(script, script.until, change);
  const { original } = whole;
  const { clause, from, until } = contrastOf(
    { simulation: original, operations: original.world.operations },
    whole,
  );
  const then = until === script.until ? whole : whatIf(script, until, change);
  const { system } = whole.simulation.plan;
  const isOtherSystem = system.id !== original.plan.system.id;
  return {
    sentence: isOtherSystem ? words.onSystem(system.title, clause) : words.withChange(clause),
    at: until,
    pictures: [then.original, then.simulation].map((simulation) => pictureOf(simulation, from)),
  };
}

function pictureOf(simulation: Simulation, from: number): Comparison['pictures'][number] {
  const since = Math.max(0, from - 1);
  const options = { view: null, focus: [], since, labels: {}, requests: [], planned: [], isLive: true };
  return { title: simulation.plan.system.title, scene: sceneOf(simulation, options) };
}
