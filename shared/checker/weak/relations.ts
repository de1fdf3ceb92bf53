import {
  byCall,
  byClient,
  byKey,
  hasReturned,
  canonicalText,
  type History,
  type Model,
  type Operation,
} from '../history.ts';
import { groupBy } from '#shared/base/group-by.ts';
import { valueSeenBy, valueWritten } from '../models/register.ts';
import { isText } from '../models/index.ts';
import { isWrite, UNWRITTEN, type Sources } from '../sources.ts';
import { keyName } from '../phrases.ts';

/**
 * Each client's program order and the reads-from relation of a register history. Reads-from is known if each key's
 * written values are unique, which makes causal consistency and weaker models decidable in polynomial time (Bouajjani,
 * Enea, Guerraoui and Hamza, POPL 2017).
 */
export type Relations = {
  readonly kind: 'known';
  /** The operations that took effect and `relationsOf` kept, in call order. `numbers` gives each one's index. */
  readonly operations: readonly Operation[];
  readonly numbers: ReadonlyMap<Operation, number>;
  /** The write that each reader saw, or null for the initial value. */
  readonly sources: Sources;
  /** Each client's operations in program order. One with an unknown outcome precedes no later operation. */
  readonly sessions: readonly (readonly Operation[])[];
  /** Why finding no contradiction would be inconclusive. Null if it would be conclusive. */
  readonly doubt: string | null;
};

/** `thin-air`: `reader` saw a value that nobody wrote. */
export type RelationsResult =
  | Relations
  | { readonly kind: 'undecided'; readonly reason: string }
  | { readonly kind: 'thin-air'; readonly reader: Operation };

/** Cached, because every weak model needs the same result. */
const cache = new WeakMap<History, RelationsResult>();

/**
 * Computes the relations of a history's registers. It omits failed compare-and-sets, unseen writes with an unknown
 * outcome, and reads of values that were written more than once (the initial null counts as a write). A contradiction
 * found without them is still valid, but omitting a read sets `doubt`.
 */
export function relationsOf(history: History): RelationsResult {
  const known = cache.get(history);
  if (known !== undefined) return known;
  const relations = findRelations(history);
  cache.set(history, relations);
  return relations;
}

/** Counters, banks, locks and sets have their own checks. */
const REGISTER_MODELS: readonly Model[] = ['register', 'kv', 'append'];

function findRelations({ model, operations: all }: History): RelationsResult {
  const operations = REGISTER_MODELS.includes(model)
    ? [...byKey(all).values()].flatMap((part) => (isText(model, part) ? [] : part))
    : [];
  const claim = operations.find(({ kind }) => kind === 'claim');
  if (claim !== undefined) {
    return {
      kind: 'undecided',
      reason: `${canonicalText(claim.value)} was claimed more than once under ${keyName(claim.key)}`,
    };
  }
  const judged = operations.filter(({ kind, out }) => kind !== 'cas' || out !== false);
  const writers = groupBy(
    judged.filter(isWrite),
    (write) => `${write.key} ${canonicalText(valueWritten(write))}`,
  );
  const sources = new Map<Operation, Operation | null>();
  const ambiguousReads = new Set<Operation>();
  let doubt: string | null = null;
  const queue = judged.filter((operation) => hasReturned(operation) && valueSeenBy(operation).length > 0);
  for (let reader = queue.pop(); reader !== undefined; reader = queue.pop()) {
    const value = valueSeenBy(reader)[0] ?? UNWRITTEN;
    const candidates = writers.get(`${reader.key} ${value}`) ?? [];
    // The source is ambiguous if several writes have this value, or if null may be a delete or the initial value.
    if (candidates.length > 1 || (candidates.length === 1 && value === UNWRITTEN)) {
      const reason = `${value} was written more than once under ${keyName(reader.key)}`;
      // A plain read can be omitted, but a compare-and-set is also a write that others may have read.
      if (reader.kind !== 'read') return { kind: 'undecided', reason };
      doubt = reason;
      ambiguousReads.add(reader);
      continue;
    }
    const source = candidates[0] ?? null;
    if (source === null && value !== UNWRITTEN) return { kind: 'thin-air', reader };
    sources.set(reader, source);
    // A compare-and-set with an unknown outcome that was read did take effect, so it needs a source too.
    if (source?.kind === 'cas' && !hasReturned(source) && !sources.has(source)) queue.push(source);
  }
  const usable = byCall(judged.filter((operation) => !ambiguousReads.has(operation)));
  return { ...buildRelations(usable, sources), doubt };
}

function buildRelations(judged: readonly Operation[], sources: Sources): Omit<Relations, 'doubt'> {
  const seen = new Set(sources.values());
  const operations = judged.filter((operation) => hasReturned(operation) || seen.has(operation));
  const sessions = [...byClient(operations).values()];
  return {
    kind: 'known',
    operations,
    numbers: new Map(operations.map((each, i) => [each, i])),
    sources,
    sessions,
  };
}

/** The edges of a session's program order. An operation with an unknown outcome has no outgoing edge. */
export function programOrderEdges(session: readonly Operation[]): [Operation, Operation][] {
  const pairs: [Operation, Operation][] = [];
  let before: Operation | null = null;
  for (const operation of session) {
    if (before !== null) pairs.push([before, operation]);
    if (hasReturned(operation)) before = operation;
  }
  return pairs;
}
