import { toEdn } from '#shared/checker/formats/to-edn.ts';
import { toPorcupine } from '#shared/checker/formats/to-porcupine.ts';
import type { HistoryLine } from '#shared/checker/history.ts';
import { historyText } from '#shared/histories/history.ts';
import { historyOf } from '#shared/histories/judgeable.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { ShivizLog } from '#shared/histories/shiviz.ts';
import { writeOutput } from './output.ts';
import { ProgramError } from './program.ts';

/** Formats of a history, which says who asked what, what was answered, and when. */
const FORMATS: ReadonlyMap<string, (lines: readonly HistoryLine[]) => string> = new Map([
  ['jsonl', historyText],
  ['edn', toEdn],
  ['porcupine', forPorcupine],
]);

/** The whole run, with its messages. */
const SHIVIZ = 'shiviz';

/** How much of a run is kept for it, in names and counts: some 800 MB of memory. */
const SHIVIZ_MAX = 50_000_000;
const TOO_LONG_FOR_SHIVIZ =
  '--format shiviz: the run has too many events to export; shorten it or use fewer nodes';

/** The options with which a program writes a history. */
export const HISTORY_OPTIONS = { history: { type: 'string' }, format: { type: 'string' } } as const;

export type HistoryArguments = {
  readonly history?: string | undefined;
  readonly format?: string | undefined;
};

/** Refuses a format that does not exist, before anything has run. */
export function checkFormat({ format = 'jsonl' }: HistoryArguments): void {
  const formats = [...FORMATS.keys(), SHIVIZ];
  if (formats.includes(format)) return;
  throw new ProgramError(2, `--format: unknown value ${format}; choose from ${formats.join(', ')}`);
}

/**
 * Observes a simulation from its start, as far as the format requires. Returns a function that writes the history at
 * the end of the run, if a file was named.
 */
export function historyWriter(
  { history, format = 'jsonl' }: HistoryArguments,
  simulation: Simulation,
): () => void {
  if (history === undefined) return () => undefined;
  if (format === SHIVIZ) {
    const log = new ShivizLog(simulation.plan);
    simulation.world.observe = (event) => {
      log.add(event);
      if (log.size > SHIVIZ_MAX) throw new ProgramError(2, TOO_LONG_FOR_SHIVIZ);
    };
    return () => writeOutput(history, log.entries());
  }
  const textOf = FORMATS.get(format) ?? historyText;
  return () => {
    writeOutput(history, [
      textOf(historyOf({ header: simulation.header, operations: simulation.world.operations })),
    ]);
  };
}

function forPorcupine(lines: readonly HistoryLine[]): string {
  const { text, left } = toPorcupine(lines);
  if (left.length > 0) {
    const keys = left.map((key) => key ?? 'accounts').join(', ');
    process.stderr.write(`skipped keys, because Porcupine's model has only get, put and append: ${keys}\n`);
  }
  return text;
}
