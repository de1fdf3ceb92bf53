import { Observation } from '../analysis/observation.ts';
import { assess } from '../analysis/situation.ts';
import { keysOf, type Table } from '../base/table.ts';
import type { Simulation } from '../engine/api.ts';
import { currentEngine, createSimulation } from '../engine/engines.ts';
import { sampleTimes } from '../recording/sample-times.ts';
import { sceneOf, type Scene } from '../scene/scene.ts';
import type { OperationRecord } from '../sim/operation.ts';
import { find, type Evidence, type Runs, type Truth } from './facts.ts';
import { evidenceFor, faultsAfter, grade } from './grading.ts';
import { LessonError } from './lesson-error.ts';
import { predictionOf } from './lesson-questions.ts';
import { planOf, type LessonPlan, type PlannedSlide } from './plan.ts';
import { compileRun, errorInRun, MAIN, placeOfRun, runNames, scriptOf } from './scripts.ts';
import { stepsOf } from './steps.ts';

/** A comparison of more runs than this is a table without pictures. */
const PICTURED_RUNS_MAX = 3;
/** Simulation events that one run may take. The busiest built-in run needs under a twentieth of this. */
const EVENTS_MAX = 3_000_000;
/** Virtual milliseconds simulated between two yields. */
const STRIDE = 20;

/** How a slide looks when nobody disturbs the script. */
export type Still = {
  /** By run: one for a scene, several for a comparison. */
  readonly scenes: ReadonlyMap<string, Scene>;
  /** Whether the slide's `when` is true. */
  readonly holds: boolean;
  /** For a comparison: the result of each check, by run. */
  readonly checks: ReadonlyMap<string, readonly Truth[]>;
};

/** A lesson played by bots. The simulator is deterministic, so this is also the run of every undisturbed cluster. */
export type Rehearsal = {
  readonly runs: Runs;
  /** The right choice or number; null where the run does not decide it. */
  readonly answer: number | null;
  readonly evidence: readonly { readonly run: string; readonly operation: OperationRecord }[];
  /** One for each slide. */
  readonly stills: readonly Still[];
};

type Draft = { readonly scenes: Map<string, Scene>; holds: boolean; readonly checks: Map<string, Truth[]> };

/**
 * Plays every run of a lesson, yielding often so that a server can do other work. `engine`: that of the class's
 * clusters, which must be loaded. Throws LessonError.
 */
export function* rehearse(
  plan: LessonPlan,
  engine = currentEngine.number,
  names = runNames(plan.lesson),
): Generator<void, Rehearsal> {
  const stills = plan.slides.map((): Draft => ({ scenes: new Map(), holds: false, checks: new Map() }));
  const played: Table<Evidence> = {};
  for (const name of names) played[name] = yield* playRun(plan, name, engine, stills);
  const runs = played as Runs;
  for (const [i, { spec }] of plan.slides.entries()) {
    const still = stills[i];
    if (spec.kind !== 'compare' || still === undefined) continue;
    for (const name of spec.runs) {
      const main = played[name];
      const results = spec.checks.map(({ when }) => (main === undefined ? null : find(when, { main }).is));
      still.checks.set(name, results);
      yield;
    }
    still.holds = spec.when !== undefined && find(spec.when, runs).is === true;
  }
  const { right, by } = grade(predictionOf(plan.lesson), runs);
  const { load, ...quiet } = plan.lesson.script;
  if (right === null && load !== undefined && plan.lesson.choices !== undefined) {
    // Background load can make several choices true. The question is then about the script's own requests.
    const { answer } = yield* rehearse(planOf({ ...plan.lesson, script: quiet }), engine, names);
    return { runs, answer, evidence: [], stills };
  }
  const runOf = (operation: OperationRecord): string =>
    keysOf(runs).find((name) => runs[name]?.operations.includes(operation)) ?? MAIN;
  return {
    runs,
    answer: right,
    evidence: by.map((operation) => ({ run: runOf(operation), operation })),
    stills,
  };
}

/** The period that facts call `during`: from the first fault after the question, or else from the first of all. */
export function faultPeriod(plan: LessonPlan, run: string): Evidence['faults'] {
  const steps = run === MAIN ? plan.steps : stepsOf(compileRun(plan.lesson, run));
  const later = faultsAfter(steps, run === MAIN ? plan.askedAt : 0);
  return later.from === Infinity ? faultsAfter(steps, 0) : later;
}

function* playRun(plan: LessonPlan, run: string, engine: number, stills: Draft[]): Generator<void, Evidence> {
  const { header, entries, places } = compileRun(plan.lesson, run);
  const end = scriptOf(plan.lesson, run).until;
  const faults = faultPeriod(plan, run);
  const pictured = plan.slides.flatMap((slide, i) => {
    const at = pictureTime(slide, run, end);
    return at === null ? [] : [{ slide, at, still: stills[i] }];
  });
  const simulation = createSimulation({ ...header, engine });
  const observation = new Observation();
  const earlier: Scene[] = [];
  function* capture(now: number): Generator<void> {
    for (const { slide, at, still } of pictured) {
      if (at !== now || still === undefined) continue;
      const scene = sceneOf(simulation, { ...pictureOptions(plan, slide, run), earlier });
      still.scenes.set(run, scene);
      if (slide.spec.kind === 'scene') earlier.push(scene);
      yield;
      if (slide.spec.kind !== 'scene' || slide.spec.when === undefined) continue;
      const { when } = slide.spec;
      const main = yield* evidenceFor(when, simulation, faults, observation.intervals);
      still.holds = find(when, { main }).is === true;
    }
  }
  const looks = new Set(sampleTimes(entries, end));
  const stops = new Set([...looks, ...entries.map(({ at }) => at), ...pictured.map(({ at }) => at)]);
  let next = 0;
  for (const now of [...stops].sort((a, b) => a - b)) {
    yield* advance(simulation, now, run);
    // A scene ends just before the steps at its `until`. The last one includes them.
    if (now < end) yield* capture(now);
    for (let entry = entries[next]; entry?.at === now; entry = entries[++next]) {
      const refusal = simulation.refuse(entry.command);
      if (refusal !== null) throw errorInRun(run, `${places[next]}.${refusal}`);
      simulation.apply(entry);
      yield;
    }
    if (looks.has(now)) observation.look(now, assess(simulation));
  }
  yield* capture(end);
  const asked = [
    predictionOf(plan.lesson),
    plan.slides.filter(({ spec }) => spec.kind === 'compare').map(({ spec }) => spec),
  ];
  return yield* evidenceFor(asked, simulation, faults, observation.intervals);
}

function* advance(simulation: Simulation, until: number, run: string): Generator<void> {
  while (simulation.now < until) {
    simulation.advance(Math.min(until, simulation.now + STRIDE));
    if (simulation.world.counts.events > EVENTS_MAX) {
      const advice = 'use fewer nodes or an earlier `until`';
      throw new LessonError(placeOfRun(run), `takes more than ${EVENTS_MAX} simulation events: ${advice}`);
    }
    yield;
  }
}

/** When a slide needs a picture of a run; null if it needs none. */
function pictureTime({ spec, run: own, pictureAt }: PlannedSlide, run: string, end: number): number | null {
  if (spec.kind === 'compare') {
    const isPictured = spec.runs.length <= PICTURED_RUNS_MAX && spec.runs.includes(run);
    return isPictured ? Math.min(spec.at ?? end, end) : null;
  }
  return own === run && ['lobby', 'scene', 'question', 'result'].includes(spec.kind) ? pictureAt : null;
}

/** In a comparison each run keeps the request labels of its own scenes. */
function pictureOptions(plan: LessonPlan, slide: PlannedSlide, run: string): PlannedSlide['picture'] {
  if (slide.run === run) return slide.picture;
  const own = plan.slides.findLast((other) => other.run === run)?.picture.requests ?? [];
  return { ...slide.picture, requests: [...own, ...slide.picture.requests] };
}
