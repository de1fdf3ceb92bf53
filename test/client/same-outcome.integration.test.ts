import { readFileSync } from 'node:fs';
import path from 'node:path';
import { flushSync, mount, unmount, type Component } from 'svelte';
import { parse } from 'valibot';
import { beforeAll, expect, test } from 'vitest';
import { Teller } from '#client/src/diagrams/spacetime/describe.ts';
import Requests from '#client/src/diagrams/stage/marks/Requests.svelte';
import { STILL } from '#client/src/diagrams/stage/motion/choreograph.ts';
import { requestAt } from '#client/src/diagrams/stage/motion/frame.ts';
import { operationRows } from '#client/src/features/analysis/csv.ts';
import { revealFor } from '#client/src/features/analysis/reveal.ts';
import Reveal from '#client/src/features/analysis/Reveal.svelte';
import { operationTable } from '#client/src/features/report/tables.ts';
import Evidence from '#client/src/features/slides/Evidence.svelte';
import OperationList from '#client/src/pages/console/panels/operations/OperationList.svelte';
import RequestTable from '#client/src/pages/replay/inspect/RequestTable.svelte';
import { drawnRequest } from '#client/src/pages/student/lesson/knowledge/own-request.ts';
import RequestOutcome from '#client/src/pages/student/node/RequestOutcome.svelte';
import { canvasNamer } from '#client/src/text/canvas-names.ts';
import { decidingRequestText } from '#client/src/text/questions.ts';
import { failureOf } from '#shared/describe/failure.ts';
import { isCorrectRefusal, type OutcomeKind } from '#shared/describe/outcome.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { addEngine, missingEngine } from '#shared/engine/engines.ts';
import { adopt, RELEASED, type Released } from '#shared/engine/released.ts';
import { endOf } from '#shared/recording/recording.ts';
import { Replay } from '#shared/recording/replay.ts';
import { requestsOf } from '#shared/scene/requests.ts';
import { SceneContext } from '#shared/scene/subject.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { DecidingRequest, describeOperation } from '#shared/teaching/questions/deciding-request.ts';
import { evidenceLine } from '#shared/teaching/slide-text.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { BUILT_IN } from '../lessons/support.ts';
import { GOLDEN, golden } from '../support/golden.ts';
import { PLAIN, run } from '../support/scenes.ts';
import { sweepCases } from '../support/sweep.ts';

type Sample = { readonly record: OperationRecord; readonly simulation: Simulation };
/** The words that a screen shows, and its mark if it draws one. */
type Shown = { readonly text: string; readonly mark?: string | undefined };

const EXPECTED: Record<OutcomeKind, { readonly text: RegExp; readonly mark: string }> = {
  pending: { text: /^waiting/i, mark: 'open' },
  ok: { text: /^(OK|succeeded|got|you got|returned|as reported)/i, mark: 'ok' },
  'not-applied': { text: /^not applied/i, mark: 'fail' },
  failed: { text: /^refused/i, mark: 'fail' },
  abandoned: { text: /^unanswered/i, mark: 'info' },
  unknown: { text: /^unanswered/i, mark: 'info' },
};
const MARKS = ['open', 'ok', 'fail', 'info'];
const SLIDE_TONES: Record<string, string> = { plain: 'open', good: 'ok', bad: 'fail', warning: 'info' };
const NO_FINDINGS = { stale: [], lost: [], late: [], down: [], anomalies: [], fates: new Map() } as never;
const lessonPlan = planOf(BUILT_IN[0] as never);

function expectedKind({ returned, class: outcomeClass, result, error }: OperationRecord): OutcomeKind {
  if (returned === null) return 'pending';
  if (outcomeClass === 'ok') return result?.applied === false ? 'not-applied' : 'ok';
  if (outcomeClass === 'info') return 'unknown';
  return ['timeout', 'disconnected'].includes(failureOf(error ?? '').cause) ? 'abandoned' : 'failed';
}

/** Renders a component and reads the text of one element and the mark of another. */
function show<Props extends Record<string, unknown>>(
  component: Component<Props>,
  props: Props,
  textSelector: string,
  markSelector: string,
): Shown {
  const target = document.createElement('div');
  const instance = mount(component, { target, props });
  flushSync();
  const text = target.querySelector(textSelector)?.textContent.trim() ?? '';
  const marked = target.querySelector(markSelector);
  const classes = marked?.getAttribute('class')?.split(' ') ?? [];
  const mark =
    MARKS.find((name) => classes.includes(name)) ?? SLIDE_TONES[marked?.getAttribute('data-tone') ?? ''];
  void unmount(instance);
  return { text, mark: mark ?? 'none' };
}

function showInInspect(record: OperationRecord): Shown {
  const view = { simulation: { world: { operations: [record] } } };
  return show(RequestTable, { view, node: null }, '.mark', '.mark');
}

/** A proxy, because simulations and worlds have private fields. */
function withField<T extends object>(target: T, name: keyof T, value: unknown): T {
  return new Proxy(target, {
    get(_, key) {
      const found: unknown = key === name ? value : Reflect.get(target, key);
      return typeof found === 'function' ? (found.bind(target) as unknown) : found;
    },
  });
}

const seen = (record: OperationRecord) => ({ ...record, reason: '', since: '' });

/** Null where a screen leaves the request out. */
const SCREENS: Record<string, (sample: Sample) => Shown | null> = {
  'phone in free play': ({ record, simulation }) =>
    show(RequestOutcome, { record: seen(record), now: simulation.now, form: 'brief' }, '.word', 'svg'),
  'phone in a lesson': ({ record, simulation }) => {
    const nodeView = { id: record.node, now: simulation.now, workload: simulation.plan.workload };
    const subject = { nodeView, view: { kind: 'copies' } } as never;
    return showOnStage(drawnRequest(subject, { label: 'Request', record: seen(record) }));
  },
  wall: ({ record, simulation }) => {
    const alone = withField(simulation, 'world', withField(simulation.world, 'operations', [record]));
    const [request] =
      requestsOf(new SceneContext(alone, { ...PLAIN, isLive: true }), {}).get(record.node) ?? [];
    return request === undefined ? null : showOnStage(request);
  },
  'picture on a slide': ({ record, simulation }) => {
    const alone = withField(simulation, 'world', withField(simulation.world, 'operations', [record]));
    const [request] = requestsOf(new SceneContext(alone, PLAIN), {}).get(record.node) ?? [];
    return request === undefined ? null : showOnStage(request);
  },
  'evidence on a slide': ({ record }) =>
    show(Evidence, { lines: [evidenceLine(lessonPlan, 'main', record)] }, 'bdi + b', 'svg'),
  console: ({ record }) => show(OperationList, { operations: [record] }, 'td.outcome', 'svg'),
  replay: ({ record }) => (isCorrectRefusal(record) ? null : showInInspect(record)),
  'student’s replay': ({ record, simulation }) => {
    const revealed = revealFor(record.node, [record], NO_FINDINGS, simulation.plan.system);
    const props = { node: record.node, revealed, name: canvasNamer([record], null), onseek: () => undefined };
    return show(Reveal, props, '.verdict', 'li');
  },
  'space-time diagram': ({ record, simulation }) => {
    const line = new Teller(simulation).item({ kind: 'operation', operation: record, node: 0, lane: 0 });
    return { text: line.split(' · ')[2] ?? '' };
  },
  report: ({ record }) => {
    const page = document.createElement('div');
    page.innerHTML = operationTable({ operations: [record], judgement: NO_FINDINGS, intervals: [] }, null);
    return { text: [...page.querySelectorAll('tr')].at(-1)?.children[3]?.textContent ?? '' };
  },
};

function loadReleasedEngines(): void {
  for (const engine of RELEASED.filter((number) => missingEngine({ engine: number }) !== null)) {
    // `vm.runInThisContext` would run it in the worker's context instead of this file's window.
    globalThis.eval(
      readFileSync(path.join(import.meta.dirname, `../../client/public/engines/${engine}.js`), 'utf8'),
    );
    const { quorumCallEngines } = globalThis as unknown as { quorumCallEngines: Record<number, Released> };
    addEngine(adopt(quorumCallEngines[engine]!));
  }
}

/** No golden recording has a conditional write whose condition is false. */
function runWithUnappliedWrite(): Simulation {
  const cas = { at: 5000, do: 'cas', node: 'n1', key: 'colour', expected: 'red', value: 'blue' } as const;
  const played = run({ system: 'etcd', steps: [cas] });
  played.at(8000);
  return played.simulation;
}

let samples: Sample[] = [];

beforeAll(() => {
  loadReleasedEngines();
  const released = GOLDEN.map(golden).filter(({ header }) => RELEASED.includes(header.engine));
  // The recordings of engine 5 have the most workloads.
  const recordings = sweepCases(released, ({ header }, index) => header.engine === 5 || index % 5 === 0);
  const simulations = recordings.map((recording) => new Replay(recording).play(endOf(recording)));
  const all = [...simulations, runWithUnappliedWrite()].flatMap((simulation) =>
    simulation.world.operations.map((record) => ({ record, simulation })),
  );
  // Requests that differ only in node, time, key or value are rendered once.
  const keyOf = ({ record }: Sample): string =>
    [record.kind, expectedKind(record), record.error, Object.keys(record.result ?? {})].join('|');
  samples = [...new Map(all.map((sample) => [keyOf(sample), sample])).values()];
});

test.each(Object.entries(SCREENS))('%s shows the outcome of every golden request', (_, screen) => {
  const shown = samples.flatMap((sample) => {
    const result = screen(sample);
    return result === null ? [] : [{ ...result, record: sample.record, kind: expectedKind(sample.record) }];
  });
  const wrong = shown.filter(
    ({ text, mark, kind }) =>
      !EXPECTED[kind].text.test(text) || (mark !== undefined && mark !== EXPECTED[kind].mark),
  );
  expect(wrong.slice(0, 3)).toEqual([]);
  expect(new Set(shown.map(({ kind }) => kind))).toEqual(new Set(Object.keys(EXPECTED)));
  expect(shown.length).toBeGreaterThan(0.8 * samples.length);
});

test('a request that is stored with a grade keeps its outcome, on slides and in summaries', () => {
  const SUMMARIES = {
    ok: ' succeeded',
    'not-applied': ' was not applied',
    failed: ' was refused',
    abandoned: ' went unanswered',
    unknown: ' went unanswered',
  };
  for (const { record } of samples) {
    const stored = parse(DecidingRequest, JSON.parse(JSON.stringify(describeOperation(record))));
    const kind = record.returned === null ? 'unknown' : expectedKind(record);
    expect(evidenceLine(lessonPlan, 'main', stored).outcomeKind).toBe(kind);
    expect(decidingRequestText(stored)).toContain(SUMMARIES[kind]);
  }
});

function showOnStage(request: object) {
  const stateOf = (one: never) => requestAt(one, undefined, STILL, 0);
  const props = { requests: [request], isNamed: false, showsVerdicts: true, stateOf };
  return show(Requests, props as never, '.outcome b', '.request');
}

test('the CSV export keeps its released names for outcomes', () => {
  const operations = samples.map(({ record }) => record);
  const [, ...rows] = operationRows(operations, NO_FINDINGS, null);
  expect(rows.map((row) => row[3]?.split(' ')[0])).toEqual(
    operations.map((record) => (record.returned === null ? 'pending' : record.class)),
  );
});

test('Inspect does not call a correct refusal, such as “taken”, a failure', () => {
  const refusals = samples.map(({ record }) => record).filter(isCorrectRefusal);
  expect(new Set(refusals.map((record) => JSON.stringify(showInInspect(record))))).toEqual(
    new Set([JSON.stringify({ text: 'answered', mark: 'ok' })]),
  );
});
