import { expect, test } from 'vitest';
import { stepTextsOf } from '#client/src/features/slow-motion/step-text.ts';
import { followRequests } from '#shared/analysis/journey/follow.ts';
import type { Journey } from '#shared/analysis/journey/model.ts';
import { cellKey, strokeValue } from '#shared/boards/canvas/picture.ts';
import { CANVAS_SETUPS } from '#shared/boards/canvas/setups.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { withLanguage } from '#shared/text/catalogue.ts';
import {
  Dice,
  drawScenario,
  playScenario,
  SYSTEM_IDS,
  type FaultScenario,
} from '../support/fault-scenario.ts';
import { record, textOf } from '../support/recordings.ts';
import { sweepSeeds } from '../support/sweep.ts';
import { drawRound } from '../support/varied-round.ts';
import { CLAIMS, GENERAL } from './slow-motion-claims.ts';
import { WatchedRun } from './watched-run.ts';

/** One key of each catalogue that has sentences of a slow motion. */
const CATALOGUE_KEYS = ['network.healthy', 'why.electing', 'count.write'];
/** These are arguments of other messages. */
const PHRASES = ['nodes', 'subject', 'debit', 'credit', 'minutes'];

/** A node that halts by itself, a stall on a lossy link, and a second isolation that looked like a repair. */
const PINNED_SEEDS = { etcd: [3], hbase: [1, 4] };

type Sentence = { readonly key: string; readonly values: object };

/** A language in which each sentence is its key and its arguments. From source, a catalogue's ID is its messages. */
const translation = new Proxy({} as Record<string, unknown[]>, {
  get(known, id: string) {
    if (id in known) return known[id];
    const keys = Object.keys(JSON.parse(id));
    const encode = (key: string) => (values: object) =>
      `⟦${encodeURIComponent(JSON.stringify({ key, values }))}⟧`;
    const isChecked = CATALOGUE_KEYS.some((key) => keys.includes(key));
    return (known[id] = keys.map((key) => (isChecked && !PHRASES.includes(key) ? encode(key) : undefined)));
  },
});

/** For each step, the sentences of its headline and detail. */
function sentencesOf(journey: Journey): Sentence[][] {
  return withLanguage({ tag: 'en', translation }, () => stepTextsOf(journey)).map(({ text, detail }) =>
    [...`${text} ${detail}`.matchAll(/⟦(.*?)⟧/g)].map(([, json]) => JSON.parse(decodeURIComponent(json))),
  );
}

/** The journey of every request, and the run that they must agree with. */
function follow(scenario: FaultScenario): { journeys: Journey[]; run: WatchedRun } {
  const { header, entries, until } = scenario;
  const requests = playScenario(scenario, undefined, Infinity).world.operations;
  const text = textOf(record(header, entries, until, Infinity));
  const journeys = Object.values(
    followRequests({ text, from: 0, until: { seq: entries.length, now: until }, requests }),
  );
  const stepTimes = journeys.flatMap(({ steps }) => steps.map(({ at }) => at));
  const run = new WatchedRun(scenario, [...stepTimes, ...requests.flatMap(({ returned }) => returned ?? [])]);
  return { journeys, run };
}

/** How many sentences were checked, and those that are false or have no check. */
function checkSentences(scenario: FaultScenario): { checked: number; faults: string[] } {
  const { journeys, run } = follow(scenario);
  const told = journeys.flatMap((journey) =>
    sentencesOf(journey).flatMap((sentences, index) => {
      const step = journey.steps[index];
      const request = journey.requests[step.event.of ?? 'own'];
      return sentences.map((sentence) => ({ ...sentence, index, scene: { run, journey, step, request } }));
    }),
  );
  const checkable = told.filter(({ key }) => !GENERAL.includes(key));
  const faults = checkable
    .filter(({ key, values, scene }) => CLAIMS[key]?.(values, scene) !== true)
    .map(({ key, index, scene: { journey } }) => {
      const { text: headline, detail } = stepTextsOf(journey)[index];
      return `${key} ${key in CLAIMS ? 'is false' : 'has no check'} in step ${index} of ${journey.requests.own.id}: ${headline} ${detail}`;
    });
  return { checked: checkable.length, faults };
}

/** The faults of a scenario, with strokes on a few cells in place of its requests. */
function asCanvas(scenario: FaultScenario): FaultScenario {
  const { system, groups, nodes, seed } = scenario.header;
  const script = { system, workload: 'canvas', groups, seed, nodes: nodes.length, until: 1, steps: [] };
  const entries = scenario.entries.map((entry) => {
    const { command, seq } = entry;
    if (command.kind !== 'operate') return entry;
    const group = Object.keys(groups).find((name) => groups[name].includes(command.node));
    const key = cellKey({ number: 1, size: 8 }, Math.floor(seq / 3));
    return {
      ...entry,
      command: { ...command, operation: { kind: 'reserve', key, value: strokeValue(group, `p${seq}`) } },
    };
  });
  return { ...scenario, header: compileScript(script).header, entries };
}

/** Adds one of the faults that a scenario lacks. A stopped node comes back at the heal. */
function withRareFault(scenario: FaultScenario, seed: number): FaultScenario {
  const { header, entries, faultAt, healAt } = scenario;
  const crashed = entries.flatMap(({ command }) => (command.kind === 'crash' ? command.node : []));
  const node = new Dice(seed).pick(header.nodes.filter((one) => !crashed.includes(one)));
  const [fault, repair] = [
    [{ kind: 'skew', node, offset: 60_000 }],
    [{ kind: 'link', from: { group: 'A' }, to: { group: 'B' }, oneWay: false, loss: 300_000 }],
    [
      { kind: 'pause', node },
      { kind: 'resume', node },
    ],
    [
      { kind: 'crash', node, disk: 'lost' },
      { kind: 'restart', node },
    ],
  ][(seed + SYSTEM_IDS.indexOf(header.system)) % 4];
  const added = [
    { at: faultAt + 10_000, command: fault },
    ...(repair ? [{ at: healAt, command: repair }] : []),
  ];
  const all = [...entries, ...added].sort((a, b) => a.at - b.at);
  return {
    ...scenario,
    entries: all.map((entry, i) => ({ ...entry, seq: i + 1, ref: null })),
  } as FaultScenario;
}

function scenariosOf(system: string, seed: number): FaultScenario[] {
  // Its values tell its writes apart. A varied round has other settings and workloads instead.
  const scenario = drawScenario(system, seed);
  const isPainted = CANVAS_SETUPS.some((setup) => setup.system === system);
  return [withRareFault(scenario, seed), drawRound(system, seed), ...(isPainted ? [asCanvas(scenario)] : [])];
}

test.each(SYSTEM_IDS)('on %s, the run bears out every sentence of every slow motion', (system) => {
  for (const seed of new Set([...(PINNED_SEEDS[system] ?? []), ...sweepSeeds(6, 1)]))
    for (const scenario of scenariosOf(system, seed)) {
      const { checked, faults } = checkSentences(scenario);
      expect.soft(faults, scenario.description).toEqual([]);
      expect(checked).toBeGreaterThan(20);
    }
});

test('on etcd, a stroke’s log entry is at that position in the leader’s log', () => {
  const { journeys, run } = follow(asCanvas(drawScenario('etcd', 1)));
  const log = run.moments.flatMap(({ views }) => Object.values(views).flatMap((view) => view.log));
  const painted = journeys.flatMap(({ versions }) => versions.filter(({ values }) => values.length > 0));
  expect(painted.length).toBeGreaterThan(5);
  for (const { values, logIndex } of painted)
    expect(logIndex).toBe(log.find(({ value, state }) => value === values[0] && state === 'committed').index);
});
