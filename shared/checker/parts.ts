import { canonicalText, type History, type Model, type Operation } from './history.ts';
import { inferModel, prepare, type NumberedLine } from './prepare.ts';

/** The part of a history whose keys share one data type. */
export type HistoryPart = {
  /** Excludes reads that returned siblings (several concurrent values), which the single-value models do not cover. */
  readonly history: History;
  /** The reads that returned siblings, sorted by return time. */
  readonly plural: readonly Operation[];
};

/** Builds one part of the judged lines. Without a model, one is inferred from the operations. Throws HistoryError. */
export function partOf(lines: readonly NumberedLine[], model: Model | null = null): HistoryPart {
  const judged = lines.filter(isJudged);
  const resolved = model ?? inferModel(judged);
  const history = prepare(
    judged.filter((each) => !hasSiblings(each)),
    resolved,
  );
  const plural = prepare(judged.filter(hasSiblings), resolved).operations;
  return { history, plural: [...plural].sort((a, b) => a.ret - b.ret) };
}

/**
 * Splits a history with several data types, such as an application's run, into one part per type. Each key's
 * type is inferred from its operations. Transfers span keys, so all bank lines form one part. Throws
 * HistoryError.
 */
export function partsOf(lines: readonly NumberedLine[]): HistoryPart[] {
  const judged = lines.filter(isJudged);
  const found = new Map<Model, NumberedLine[]>();
  const keys = [...byKey(judged).values()].map((part) => ({ part, named: inferModel(part) }));
  const hasCounters = keys.some(({ named: inferred }) => inferred === 'counter');
  for (const { part, named: inferred } of keys) {
    const resolved = hasCounters && part.every(isReadOfZero) ? 'counter' : inferred;
    // The `kv` model covers both registers and lists, so they share a part.
    const model = resolved === 'register' || resolved === 'append' ? 'kv' : resolved;
    const others = found.get(model) ?? [];
    found.set(model, others);
    for (const line of part) others.push(line);
  }
  if (found.size < 2) return [partOf(judged)];
  return [...found].map(([model, part]) => partOf(part, model));
}

function byKey(lines: readonly NumberedLine[]): Map<string, NumberedLine[]> {
  const keys = new Map<string, NumberedLine[]>();
  for (const numbered of lines) {
    const key = canonicalText(numbered.line.key);
    const others = keys.get(key);
    if (others === undefined) keys.set(key, [numbered]);
    else others.push(numbered);
  }
  return keys;
}

/** In a history with counters, a key that is only read, and never as anything but 0, counts as an untouched counter. */
function isReadOfZero({ line: { op, status, out } }: NumberedLine): boolean {
  return op === 'read' && (status !== 'ok' || out === 0);
}

function isJudged({ line }: NumberedLine): boolean {
  return line.judged !== false;
}

function hasSiblings({ line }: NumberedLine): boolean {
  return line.siblings === true;
}
