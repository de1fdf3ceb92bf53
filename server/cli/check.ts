import { checkFile, type CheckedFile, type FileOptions } from '#shared/checker/check-file.ts';
import { CONSISTENCIES, type Consistency } from '#shared/checker/consistencies.ts';
import { HistoryError, MODELS, type Model } from '#shared/checker/history.ts';
import type { Judgement } from '#shared/checker/judgement.ts';
import { hintsFor } from './support/check-hints.ts';
import { readInput } from './support/input.ts';
import {
  oneOf,
  parseArguments,
  ProgramError,
  runProgram,
  usageOf,
  type CommandHelp,
} from './support/program.ts';

const MANUAL: CommandHelp = {
  name: 'check',
  usage: ['HISTORY [--model MODEL] [--consistency CONSISTENCY] [--bound MS] [--steps N] [--strict-times]'],
  text: `Checks a history against a consistency model and prints the verdict as JSON. Use - as HISTORY to read
standard input.

  --model MODEL              the data type, if it cannot be inferred from the history:
                             ${MODELS.join(', ')}
  --consistency CONSISTENCY  linearizable (default), or one of
                             ${lines(CONSISTENCIES.slice(1))}
  --bound MS                 maximum staleness in milliseconds, for bounded-staleness and eventual
  --steps N                  search limit, after which the verdict is unknown
  --strict-times             refuse a history whose times are unusable or leave the verdict in doubt,
                             instead of giving a hint or the verdict unknown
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

/** Judges a history that somebody recorded, here or elsewhere. */
await runProgram(MANUAL, (args) => {
  const { file, model, consistency, bound, steps, strictTimes } = readArguments(args);
  const text = readInput(file);
  const start = performance.now();
  const checked = checkOrRefuse(file, text, {
    model,
    consistency,
    ...(bound === null ? {} : { bound }),
    ...(steps === null ? {} : { steps }),
  });
  const { parts, judgement, untested, doubt, unit, orderedBy } = checked;
  if (strictTimes && checked.isWithheld) throw new ProgramError(2, `${file}: ${judgement.reason}`);
  if (strictTimes && doubt?.kind === 'unusable')
    throw new ProgramError(2, `${file}, ${unit} ${doubt.at}: ${doubt.reason}`);
  const elapsedMs = Math.round(100 * (performance.now() - start)) / 100;
  process.exitCode = STATUSES[judgement.verdict];
  const { verdict, operations, keys, witness, ...more } = judgement;
  // The witness is printed as a history of our own, which `check` can read again.
  const lines = witness?.map(({ line: { inferredFrom: _, ...line } }) => line);
  const hints = hintsFor(checked, model !== null);
  const shown = {
    model: parts.map(({ history }) => history.model).join(' + '),
    consistency,
    verdict,
    orderedBy,
    operations,
    keys,
    ...(untested.length === 0 ? {} : { untested }),
    ...more,
    ...(hints.length === 0 ? {} : { hint: hints.join('; ') }),
  };
  const anomalies = checked.anomalies.map(({ kind, story, operations: involved }) => {
    return { kind, story, lines: involved.map(({ at }) => at) };
  });
  return { ...shown, ...(lines === undefined ? {} : { witness: lines }), anomalies, elapsedMs };
});

type Arguments = {
  readonly file: string;
  readonly model: Model | null;
  readonly consistency: Consistency;
  readonly bound: number | null;
  readonly steps: number | null;
  readonly strictTimes: boolean;
};

function readArguments(args: string[]): Arguments {
  const text = { type: 'string' } as const;
  const flag = { type: 'boolean' } as const;
  const options = { model: text, consistency: text, bound: text, steps: text, 'strict-times': flag };
  const { values, positionals } = parseArguments(MANUAL, args, options);
  const [file, ...more] = positionals;
  if (file === undefined || more.length > 0) throw new ProgramError(2, USAGE);
  return {
    file,
    model: values.model === undefined ? null : oneOf(MODELS, values.model, 'model'),
    consistency: oneOf(CONSISTENCIES, values.consistency ?? 'linearizable', 'consistency'),
    bound: wholeNumber(values.bound, 'bound'),
    steps: wholeNumber(values.steps, 'steps'),
    strictTimes: values['strict-times'] === true,
  };
}

function wholeNumber(text: string | undefined, option: string): number | null {
  if (text === undefined) return null;
  if (!/^\d{1,12}$/.test(text)) throw new ProgramError(2, `--${option}: ${text} is not a whole number`);
  return Number(text);
}

function checkOrRefuse(file: string, text: string, options: FileOptions): CheckedFile {
  try {
    return checkFile(text, options);
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    throw new ProgramError(2, `${file}${error.at === null ? '' : ','} ${error.message}`);
  }
}

/** Names, as many to a line of the manual as fit. */
function lines(names: readonly string[]): string {
  return names.join(', ').replace(/(.{30,48}) /g, `$1\n${' '.repeat(29)}`);
}
