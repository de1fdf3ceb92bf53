import * as v from 'valibot';
import { formatIssues } from '#shared/base/format-issues.ts';
import { parseScript, ScriptError, type Script, type ScriptStep } from '#shared/simulate/script.ts';
import { isAboutNode, OPERATION_KINDS, Value } from '#shared/sim/operation.ts';

/** A file of measured answers that cannot be read; the message says what is wrong with it. */
export class MeasurementError extends Error {
  override readonly name = 'MeasurementError';
}

const Milliseconds = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** The finding of a read: one value, or the items of a set or list; null: nothing. */
const Found = v.union([Value, v.pipe(v.array(Value), v.readonly())]);

/**
 * The answer of one run of the real system to a step. `error: null`: the client gave up without an answer. `status` and
 * `conflicts`, the number of other versions, are there where the system says so. `applied`: whether a `cas` wrote.
 */
const Answer = v.variant('ok', [
  v.strictObject({
    ok: v.literal(true),
    took: Milliseconds,
    value: v.optional(Found),
    applied: v.optional(v.boolean()),
    status: v.optional(v.pipe(v.number(), v.safeInteger())),
    conflicts: v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
  }),
  v.strictObject({ ok: v.literal(false), took: Milliseconds, error: v.nullable(v.string()) }),
]);
export type Answer = v.InferOutput<typeof Answer>;

const Source = v.strictObject({
  /** The real system with its version. */
  server: v.string(),
  client: v.string(),
  on: v.pipe(v.string(), v.isoDate()),
  /** The node that led when the first step came; without it the script itself decides who leads what. */
  leader: v.optional(v.string()),
});
export type Source = v.InferOutput<typeof Source>;

const MeasuredFile = v.strictObject({
  measured: Source,
  script: v.looseObject({
    steps: v.array(v.looseObject({ answers: v.optional(v.array(Answer)) })),
  }),
});

/** An operation of a script. */
export type RequestStep = Extract<
  ScriptStep,
  { readonly node: string; readonly key: string } | { do: 'join' | 'leave' | 'lead' }
>;

export type MeasuredStep = {
  readonly step: RequestStep;
  /** One of each real run, in the order of the runs. */
  readonly answers: readonly Answer[];
};

/** A script that was played on a real system, and what its clients were told. */
export type Measurement = {
  readonly source: Source;
  readonly script: Script;
  /** The operations that have answers, in the order of the script. */
  readonly steps: readonly MeasuredStep[];
};

/** Reads a file of measured answers (test/measured/README.md describes it). Throws MeasurementError. */
export function parseMeasurement(text: string): Measurement {
  const { measured, script } = parseFile(MeasuredFile, text);
  const bare = script.steps.map(({ answers: _, ...step }) => step);
  const parsed = readScript({ ...script, steps: bare });
  const steps = parsed.steps.flatMap((step, index): MeasuredStep[] => {
    const { answers } = script.steps[index] ?? {};
    if (answers === undefined) return [];
    if (!isRequestStep(step))
      throw new MeasurementError(`steps[${index}].answers: a ${step.do} step has no response`);
    return [{ step, answers }];
  });
  return { source: measured, script: parsed, steps };
}

/** True for a request, which gets an answer. All other steps are faults. */
export function isRequestStep(step: ScriptStep): step is RequestStep {
  const kinds: readonly string[] = OPERATION_KINDS;
  return kinds.includes(step.do);
}

/** The node whose client hears the answer. */
export function clientOf(step: RequestStep): string {
  return isAboutNode(step.do) && 'via' in step && step.via !== undefined ? step.via : step.node;
}

/** A measurement as its file: one line for each step, so that a change of one is a change of one line. */
export function measurementText({ source, script, steps }: Measurement): string {
  const measured = new Map<ScriptStep, MeasuredStep>(steps.map((step) => [step.step, step]));
  const lines = script.steps.map((step) => {
    const { answers } = measured.get(step) ?? {};
    return `    ${JSON.stringify({ ...step, answers })}`;
  });
  const { steps: _, ...cluster } = script;
  return `{
  "measured": ${JSON.stringify(source)},
  "script": { ${JSON.stringify(cluster).slice(1, -1)}, "steps": [
${lines.join(',\n')}
  ]}
}
`;
}

/** Parses the text of a file of one form. Throws MeasurementError. */
export function parseFile<T extends v.GenericSchema>(form: T, text: string): v.InferOutput<T> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw new MeasurementError(`it is not JSON: ${error instanceof Error ? error.message : String(error)}`);
  }
  const result = v.safeParse(form, value);
  if (!result.success) throw new MeasurementError(formatIssues(result.issues));
  return result.output;
}

function readScript(script: unknown): Script {
  try {
    return parseScript(JSON.stringify(script));
  } catch (error) {
    if (error instanceof ScriptError) throw new MeasurementError(`script.${error.message}`);
    throw error;
  }
}
