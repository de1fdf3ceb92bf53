import { anomaliesOf } from './anomalies.ts';
import { sameCounts } from './anomalies-of-counts.ts';
import { canonicalText, type Model, type Operation } from './history.ts';
import { valueSeenBy, valueShown, valueWritten } from './models/register.ts';
import { isWrite } from './sources.ts';
import { pastTense, nameOf, seconds, show, type Cut } from './phrases.ts';

/** A sentence about a violation, and the operations that it covers. */
type Description = { readonly sentence: string; readonly operations: readonly Operation[] };

/**
 * Describes a witness (a few operations that show a violation) in one sentence with clients and times. Given the run's
 * partitions, it mentions one that separated the clients, if any. The sentence may leave out supporting operations,
 * such as the write that a stale read's value came from. The operations' times must be in milliseconds.
 */
export function describeWitness(
  model: Model,
  operations: readonly Operation[],
  cuts: readonly Cut[] = [],
): string {
  const isOneKey = operations.every(({ key }) => key === operations[0]?.key);
  const witness = isOneKey ? operations : operations.map(withKeyShown);
  // For one key, use the most specific description that fits. Operations that it does not cover are listed after it.
  const description = isOneKey
    ? (staleRead(witness) ??
      thinAirRead(model, witness) ??
      namedAnomaly(model, witness) ??
      sameCount(model, witness) ??
      regression(model, witness))
    : null;
  const covered = new Set(description?.operations ?? witness);
  const others = witness.filter((operation) => !covered.has(operation));
  const rest = others.length === 0 ? '' : `; also, ${others.map(pastTense).join('; ')}`;
  const partition = partitionBetween(witness, cuts);
  const tail =
    partition === null
      ? ''
      : `; they were on opposite sides of the partition that began at ${seconds(partition.from)}`;
  return `${description?.sentence ?? listOperations(witness)}${rest}${tail}.`;
}

function withKeyShown(operation: Operation): Operation {
  return { ...operation, alike: { values: operation.alike?.values ?? false, keys: true } };
}

/** Describes a read of a value that an acknowledged write had replaced before the read began. */
function staleRead(witness: readonly Operation[]): Description | null {
  for (const read of witness) {
    if (read.kind !== 'read') continue;
    const value = valueSeenBy(read)[0];
    const newer = witness.find(
      (write) => isWrite(write) && write.ret < read.call && canonicalText(valueWritten(write)) !== value,
    );
    if (newer === undefined) continue;
    const sources = witness.filter((each) => isWrite(each) && canonicalText(valueWritten(each)) === value);
    const what = newer.kind === 'cas' ? 'change to' : 'write of';
    const write = valueShown(newer) === null ? 'deletion' : `${what} ${show(valueShown(newer), newer)}`;
    const sentence = `${pastTense(read)}, after ${possessive(newer)} ${write} was acknowledged at ${seconds(newer.ret, newer)}`;
    const operations = [read, newer, ...sources];
    const isOlder = sources.length === 0 ? value === 'null' : sources.every(({ ret }) => ret < newer.call);
    if (isOlder) return { sentence, operations };
    // The value's own write may still have been pending, but an earlier read proves that it had taken effect.
    const earlier = witness.find((each) => each.ret < newer.call && valueSeenBy(each)[0] === value);
    if (earlier !== undefined && sources.length === 1)
      return {
        sentence: `${sentence}; before that write, ${pastTense(earlier)}`,
        operations: [...operations, earlier],
      };
  }
  return null;
}

/** Describes a witness that is a single read, whose result no update explains. */
function thinAirRead(model: Model, witness: readonly Operation[]): Description | null {
  const [read, ...more] = witness;
  if (read?.kind !== 'read' || more.length > 0) return null;
  const hasSiblings = read.line.siblings === true || (model === 'counter' && Array.isArray(read.out));
  const ending = hasSiblings
    ? ': several values were returned, but a single copy can hold only one'
    : model === 'register' || model === 'kv'
      ? ', which nobody had written'
      : ', which no combination of the changes made by then produces';
  return { sentence: pastTense(read) + ending, operations: witness };
}

/** Uses the description of a named anomaly, if the witness contains one. */
function namedAnomaly(model: Model, witness: readonly Operation[]): Description | null {
  const found = anomaliesOf({ model, operations: witness, failed: [], size: witness.length });
  // These two kinds can only be established from the whole history, not from a witness.
  const first = found.find(({ kind }) => kind !== 'done twice' && kind !== 'diverged replicas');
  return first === undefined
    ? null
    : { sentence: first.story.replace(/\.$/, ''), operations: first.operations };
}

/** Describes two counter updates that returned the same count. Whether one was lost shows only later. */
function sameCount(model: Model, witness: readonly Operation[]): Description | null {
  const [pair] = model === 'counter' ? sameCounts(witness) : [];
  if (pair === undefined) return null;
  return {
    sentence: `${pastTense(pair[0])}, and ${pastTense(pair[1])}: both got the same result`,
    operations: pair,
  };
}

/** Describes a witness with exactly two list or number results, which differ. It assumes that they conflict. */
function regression(model: Model, witness: readonly Operation[]): Description | null {
  const operations = witness.filter(
    ({ kind, out }) => kind !== 'transact' && (typeof out === 'number' || Array.isArray(out)),
  );
  const [first, second, ...more] = operations;
  if (first === undefined || second === undefined || more.length > 0) return null;
  if (canonicalText(first.out) === canonicalText(second.out)) return null;
  const [early, late] = second.ret < first.call ? [second, first] : [first, second];
  if (Array.isArray(early.out) && Array.isArray(late.out) && model !== 'register' && witness.length === 2)
    return {
      sentence: `${pastTense(early)} and ${pastTense(late)}: neither is a prefix of the other`,
      operations,
    };
  return early.ret < late.call
    ? { sentence: `${pastTense(late)}, after ${pastTense(early)}`, operations }
    : null;
}

function listOperations(witness: readonly Operation[]): string {
  const [first, ...others] = [...witness].sort((a, b) => (a.ret < b.ret ? -1 : 1)).map(pastTense);
  if (first === undefined) return 'No valid order explains the results';
  if (others.length === 0) return `${first}, which is impossible`;
  return `No order of these operations explains their results: ${[first, ...others].join('; ')}`;
}

function possessive(operation: Operation): string {
  const name = nameOf(operation);
  return name.endsWith('s') ? `${name}'` : `${name}'s`;
}

/** The last partition that overlaps the witness in time and separates two of its clients. */
function partitionBetween(witness: readonly Operation[], cuts: readonly Cut[]): Cut | null {
  const begin = Math.min(...witness.map(({ call }) => call));
  const end = Math.max(...witness.map(({ ret, call }) => (ret === Infinity ? call : ret)));
  const clients = new Set(witness.map(({ line }) => line.client));
  const separating = cuts.filter(({ from, until, sides }) => {
    const touched = sides.filter((side) => side.some((client) => clients.has(client)));
    return from <= end && (until ?? Infinity) >= begin && touched.length > 1;
  });
  return separating.at(-1) ?? null;
}
