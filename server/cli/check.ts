import { anomaliesOf } from '../../shared/checker/anomalies.ts';
import { checkParts, CONSISTENCIES, type Consistency } from '../../shared/checker/check.ts';
import {
  HistoryError,
  MODELS,
  type Label,
  type Model,
  type Operation,
} from '../../shared/checker/history.ts';
import type { Judgement } from '../../shared/checker/judgement.ts';
import { partOf, partsOf, type Part } from '../../shared/checker/parts.ts';
import { countedBy, readHistory } from '../../shared/checker/read-history.ts';
import { readInput } from './support/input.ts';
import { parseArguments, ProgramError, runProgram, usageOf, type Manual } from './support/program.ts';

const MANUAL: Manual = {
  name: 'check',
  usage: ['HISTORY [--model MODEL] [--consistency CONSISTENCY] [--bound MS] [--steps N]'],
  text: `Checks a history against a consistency model and prints the verdict as JSON. Use - as HISTORY to read
standard input.

  --model MODEL              the data type, if it cannot be inferred from the history:
                             ${MODELS.join(', ')}
  --consistency CONSISTENCY  linearizable (default), or one of
                             ${lines(CONSISTENCIES.slice(1))}
  --bound MS                 maximum staleness in milliseconds, for bounded-staleness and eventual
  --steps N                  search limit, after which the verdict is unknown
  --help, --version

Exit status: 0 ok, 1 violated, 2 invalid history or option, 3 unknown, 4 nothing to check.`,
};
const USAGE = usageOf(MANUAL);

const STATUSES: Readonly<Record<Judgement['verdict'], number>> = {
  ok: 0,
  violated: 1,
  unknown: 3,
  vacuous: 4,
};

const MODEL_HINT =
  'nothing writes this key, so it was judged as a register that starts empty; if it is something else, use --model counter, set or bank';

/** Judges a history that somebody recorded, here or elsewhere. */
await runProgram(MANUAL, (args) => {
  const { file, model, consistency, bound, steps } = readArguments(args);
  const text = readInput(file);
  const start = performance.now();
  const { parts, untested } = parse(file, text, model);
  const judgement = checkParts(parts, consistency, {
    findsEarliest: true,
    ...(bound === null ? {} : { bound }),
    ...(steps === null ? {} : { steps }),
  });
  const elapsedMs = Math.round(100 * (performance.now() - start)) / 100;
  process.exitCode = STATUSES[judgement.verdict];
  const { verdict, operations, keys, witness, ...more } = judgement;
  // The witness is printed as a history of our own, which `check` can read again.
  const lines = witness?.map(({ line: { inferredFrom: _, ...line } }) => line);
  const hint = model === null && isUnwritten(witness?.[0], parts) ? { hint: MODEL_HINT } : {};
  const shown = {
    model: parts.map(({ history }) => history.model).join(' + '),
    consistency,
    verdict,
    operations,
    keys,
    ...(untested.length === 0 ? {} : { untested }),
    ...more,
    ...hint,
  };
  const anomalies = parts
    .flatMap(({ history }) => anomaliesOf(history))
    .map(({ kind, story, operations: involved }) => {
      return { kind, story, lines: involved.map(({ at }) => at) };
    });
  return { ...shown, ...(lines === undefined ? {} : { witness: lines }), anomalies, elapsedMs };
});

/** True for an operation on a register that the history only reads. */
function isUnwritten(operation: Operation | undefined, parts: readonly Part[]): boolean {
  if (operation === undefined) return false;
  return parts.some(({ history: { model, operations, failed } }) => {
    const own = [...operations, ...failed].filter(({ key }) => key === operation.key);
    return (
      (model === 'register' || model === 'kv') && own.length > 0 && own.every(({ kind }) => kind === 'read')
    );
  });
}

type Arguments = {
  readonly file: string;
  readonly model: Model | null;
  readonly consistency: Consistency;
  readonly bound: number | null;
  readonly steps: number | null;
};

function readArguments(args: string[]): Arguments {
  const text = { type: 'string' } as const;
  const options = { model: text, consistency: text, bound: text, steps: text };
  const { values, positionals } = parseArguments(MANUAL, args, options);
  const [file, ...more] = positionals;
  if (file === undefined || more.length > 0) throw new ProgramError(2, USAGE);
  return {
    file,
    model: values.model === undefined ? null : oneOf(MODELS, values.model, 'model'),
    consistency: oneOf(CONSISTENCIES, values.consistency ?? 'linearizable', 'consistency'),
    bound: wholeNumber(values.bound, 'bound'),
    steps: wholeNumber(values.steps, 'steps'),
  };
}

function oneOf<Name extends string>(names: readonly Name[], text: string, option: string): Name {
  const found = names.find((name) => name === text);
  if (found === undefined)
    throw new ProgramError(2, `--${option}: unknown value ${text}; choose from ${names.join(', ')}`);
  return found;
}

function wholeNumber(text: string | undefined, option: string): number | null {
  if (text === undefined) return null;
  if (!/^\d{1,12}$/.test(text)) throw new ProgramError(2, `--${option}: ${text} is not a whole number`);
  return Number(text);
}

/** The parts of a history, and the keys of which its author says that nobody can judge them. */
function parse(
  file: string,
  text: string,
  model: Model | null,
): { readonly parts: Part[]; readonly untested: Label[] } {
  try {
    const { lines, unit } = readHistory(text);
    const unjudged = lines.flatMap(({ line }) => (line.judged === false ? [line.key] : []));
    return {
      parts: countedBy(unit, () => (model === null ? partsOf(lines) : [partOf(lines, model)])),
      untested: [...new Set(unjudged)],
    };
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    throw new ProgramError(2, `${file}${error.at === null ? '' : ','} ${error.message}`);
  }
}

/** Names, as many to a line of the manual as fit. */
function lines(names: readonly string[]): string {
  return names.join(', ').replace(/(.{30,48}) /g, `$1\n${' '.repeat(29)}`);
}
