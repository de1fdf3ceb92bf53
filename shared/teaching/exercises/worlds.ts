import { assert } from '#shared/base/assert.ts';
import { equal } from '#shared/base/json.ts';
import { labelMessage } from '#shared/describe/messages/index.ts';
import { valueText } from '#shared/describe/values.ts';
import { currentEngine } from '#shared/engine/engines.ts';
import { planRow } from '#shared/scene/row/plan.ts';
import { sceneOf, type Scene, type SceneOptions } from '#shared/scene/scene.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { displayName } from '#shared/text/catalogue.ts';
import { t } from '../messages.ts';
import type { ExerciseKind } from './kind.ts';
import { isLinearizable, registerRequestOf } from './register-history.ts';
import type { SpecOf } from './specs.ts';
import { DEFAULT_VALUES, type Values } from './values.ts';
import { playWorld, READ, READER, REPLIES, TIMES, WRITER, type Reply, type WorldRun } from './world-run.ts';

export type WorldVerdict = 'correct' | 'inconsistent' | 'unavailable';

/** `verdict` is null before the reader has replied. */
export type World = { readonly scene: Scene; readonly verdict: WorldVerdict | null };

/** A value from a peer, or a client's read. */
export type ReaderInput =
  | { readonly kind: 'value'; readonly at: number; readonly from: NodeId; readonly value: string }
  | { readonly kind: 'read'; readonly at: number };

/** All that the reader knows. */
export type WorldsTask = {
  readonly inputs: readonly ReaderInput[];
  readonly scene: Scene;
  readonly values: Values;
  readonly choices: readonly string[];
};

/** The world without the second write, and the one with it. `choice` is null before the reader has replied. */
export type WorldsOutcome = { readonly choice: number | null; readonly worlds: readonly World[] };

export type WorldsResults = WorldsOutcome & { readonly counts: readonly number[] };

type Prepared = {
  readonly task: WorldsTask;
  readonly undecided: readonly World[];
  readonly byChoice: readonly (readonly World[])[];
};

/**
 * For a reader who gets one picture: the world in which the reply named `show` is wrong, or else the second world.
 * `prepared` is the exercise's, from a rehearsal.
 */
export function tellingWorld(
  task: SpecOf<'worlds'>,
  prepared: unknown,
  show: string | undefined,
): { readonly number: number; readonly scene: Scene } | null {
  const { undecided = [], byChoice = [] } = (prepared ?? {}) as Partial<Prepared>;
  const [first, second] =
    byChoice[replyNames(task.values ?? DEFAULT_VALUES).indexOf(show ?? '')] ?? undecided;
  if (first?.verdict === 'inconsistent') return { number: 1, scene: first.scene };
  return second === undefined ? null : { number: 2, scene: second.scene };
}

/** The student answers one read, and that answer is played in two runs that their node cannot tell apart. */
export const worlds: ExerciseKind<SpecOf<'worlds'>, Prepared, WorldsTask, WorldsOutcome, WorldsResults> = {
  runs: () => [],
  shows: ({ values = DEFAULT_VALUES }) => replyNames(values),
  form: ({ values = DEFAULT_VALUES }) => ({ choices: choicesOf(values), details: [] }),

  prepare({ values = DEFAULT_VALUES }, { engine }) {
    const undecided = playBoth(engine, values, null);
    const [first] = undecided;
    const own = sceneOf(first.simulation, pictureOptions({ kind: 'copies', nodes: [READER] }));
    const [before = [], ...byChoice] = inOneRow([
      undecided.map((run) => ({ scene: pictureOf(run), verdict: null })),
      ...REPLIES.map((reply) => judgedWorlds(engine, values, reply)),
    ]);
    return {
      task: { inputs: inputsOf(first), scene: { ...own, summary: [] }, values, choices: choicesOf(values) },
      undecided: before,
      byChoice,
    };
  },

  task: ({ task }) => task,
  outcome: (prepared, { answer }) => outcomeOf(prepared, answer?.[0] ?? -1),
  results: (prepared, { entries }, show) => ({
    ...outcomeOf(
      prepared,
      replyNames(prepared.task.values).findIndex((reply) => reply === show),
    ),
    counts: REPLIES.map((_, choice) => entries.filter(({ answer }) => answer?.[0] === choice).length),
  }),
};

/** Both worlds when the reader answers from its own copy. */
export function ownCopyOutcome(values: Values): WorldsOutcome {
  const [both = []] = inOneRow([judgedWorlds(currentEngine.number, values, 'old')]);
  return { choice: REPLIES.indexOf('old'), worlds: both };
}

/** The reader cannot tell the worlds apart, so it has the same place and size in all of them. */
function inOneRow(pairs: readonly (readonly World[])[]): World[][] {
  const row = planRow(pairs.flat().map(({ scene }) => scene));
  return pairs.map((pair) => pair.map((world) => ({ ...world, scene: { ...world.scene, row } })));
}

function judgedWorlds(engine: number, values: Values, reply: Reply): World[] {
  return playBoth(engine, values, reply).map((run) => ({ scene: pictureOf(run), verdict: judgeWorld(run) }));
}

export function judgeWorld({ simulation: { world } }: WorldRun): WorldVerdict {
  if (world.operations.some((operation) => operation.class !== 'ok')) return 'unavailable';
  return isLinearizable(world.operations.map(registerRequestOf)) ? 'correct' : 'inconsistent';
}

function choicesOf(values: Values): string[] {
  return [
    ...values.map((value) => t('worlds.answer', { value: displayName(value) })),
    t('worlds.error'),
    t('worlds.wait', { node: WRITER }),
  ];
}

/** What a reveal's `show` calls the replies. */
function replyNames(values: Values): string[] {
  return [...values, ...REPLIES.slice(values.length)];
}

function playBoth(engine: number, values: Values, reply: Reply | null): [WorldRun, WorldRun] {
  const play = (hasNewWrite: boolean): WorldRun =>
    playWorld({ engine, values, reply, hasNewWrite, isPartitioned: true });
  const [first, second] = [play(false), play(true)];
  assert(equal(first.inputs, second.inputs), 'the reader can tell the two worlds apart');
  return [first, second];
}

function outcomeOf({ undecided, byChoice }: Prepared, choice: number): WorldsOutcome {
  const decided = byChoice[choice];
  return decided === undefined ? { choice: null, worlds: undecided } : { choice, worlds: decided };
}

function inputsOf({ simulation, inputs }: WorldRun): ReaderInput[] {
  return inputs.flatMap(({ at, input }): ReaderInput[] => {
    if (input.kind === 'operation') return [{ kind: 'read', at }];
    if (input.kind !== 'arrival') return [];
    const { values } = labelMessage(simulation.header, input.body);
    return values.map((value) => ({ kind: 'value', at, from: input.from, value: valueText(value) }));
  });
}

function pictureOf({ simulation, trace }: WorldRun): Scene {
  return sceneOf(simulation, pictureOptions({ kind: 'copies' }), trace);
}

function pictureOptions(view: SceneOptions['view']): SceneOptions {
  const requests = [{ node: READER, request: READ, label: t('worlds.read') }];
  return { view, focus: [READER], since: TIMES.newWrite, labels: {}, requests, planned: [] };
}
