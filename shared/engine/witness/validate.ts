import * as v from 'valibot';
import { isRecord } from '#shared/base/delta.ts';
import { isName, keysOf } from '#shared/base/table.ts';
import { NONE, type LogEntry, type VersionEntry, type WitnessState } from './log.ts';

type List = readonly unknown[];

/** Checks a field of the entry at `index` of `log`. */
type Field = (value: unknown, log: List, index: number) => boolean;

const text: Field = (value) => typeof value === 'string';
const key: Field = (value) => typeof value === 'string' && isName(value);
const flag: Field = (value) => typeof value === 'boolean';
const time: Field = (value) => Number.isSafeInteger(value);
const timestamp: Field = (value) => Number.isFinite(value);
const change: Field = (id, log, index) => id === NONE || entryBefore(id, log, index)[0] === 'change';
const versions: Field = (ids, log, index) =>
  areVersionsOf(entryBefore(index, log, Infinity)[1], ids, log, index);
const siblings: Field = (sets, log, index) => isList(sets) && sets.every((ids) => versions(ids, log, index));

const FIELDS = new Map<LogEntry[0], readonly Field[]>([
  ['change', [change, change, text, optional(text), optional(text)]],
  ['request', [text, text, text]],
  ['no-op', [change, text, text]],
  ['alias', [change, text]],
  ['handover', [change, text]],
  ['discard', [change, change, time]],
]);

const VERSION_FIELDS = new Map<VersionEntry[0], readonly Field[]>([
  ['write', [key, text, time, optional(text), optional(text)]],
  ['forward', [text, text]],
  ['version', [key, text, optional(text), optional(timestamp), flag]],
  ['held', [key, time, versions, siblings]],
]);

const Value = v.union([v.string(), v.number(), v.boolean(), v.null()]);
const Copy = v.looseObject({
  values: v.array(v.union([Value, v.array(Value)])),
  version: v.string(),
  versions: v.optional(v.array(v.looseObject({ id: v.string() }))),
});
const Losses = v.strictObject({
  snapshots: v.array(
    v.strictObject({
      key: v.string(),
      at: v.number(),
      position: v.number(),
      copies: v.array(Copy),
      mayBeAbsent: v.boolean(),
      isComplete: v.boolean(),
      isPartitioned: v.boolean(),
    }),
  ),
  firstSeen: v.record(v.string(), v.array(v.tuple([v.string(), v.number()]))),
});

/**
 * No digest covers a stored witness, so it may hold anything. In a valid one, entries refer only to earlier changes and
 * versions, which guarantees that every walk through the tree ends.
 */
export function isWitnessState(value: unknown): value is WitnessState {
  if (!isRecord(value)) return false;
  const { log, heads, versions: versionState, losses } = value;
  if (!isLog(log, FIELDS)) return false;
  const areHeads = (pair: unknown): boolean =>
    isList(pair) && pair.length === 2 && pair.every((id) => change(id, log, log.length));
  return (
    isTableOf(heads, areHeads) &&
    (versionState === undefined || isVersionState(versionState)) &&
    (losses === undefined || v.is(Losses, losses))
  );
}

function isVersionState(value: unknown): boolean {
  if (!isRecord(value)) return false;
  const { log, holdings } = value;
  if (!isLog(log, VERSION_FIELDS)) return false;
  const isHoldingOf = (name: string, holding: unknown): boolean => {
    if (!isList(holding) || holding.length !== 3) return false;
    const [copies, sets, hints] = holding;
    return isList(sets) && [copies, ...sets, hints].every((ids) => areVersionsOf(name, ids, log, log.length));
  };
  return isTableOf(holdings, (byNode, name) => isTableOf(byNode, (holding) => isHoldingOf(name, holding)));
}

function isLog(log: unknown, fieldsByKind: ReadonlyMap<unknown, readonly Field[]>): log is List {
  if (!isList(log)) return false;
  return log.every((entry, index) => {
    if (!isList(entry)) return false;
    const fields = fieldsByKind.get(entry[0]);
    return fields?.length === entry.length - 1 && fields.every((fits, i) => fits(entry[i + 1], log, index));
  });
}

function areVersionsOf(name: unknown, ids: unknown, log: List, end: number): boolean {
  const isVersion = (entry: List): boolean => entry[0] === 'version' && entry[1] === name;
  return isList(ids) && ids.every((id) => isVersion(entryBefore(id, log, end)));
}

/** Empty unless `id` is the index of an entry before `end`. */
function entryBefore(id: unknown, log: List, end: number): List {
  const entry = typeof id === 'number' && id < end ? log[id] : undefined;
  return isList(entry) ? entry : [];
}

function optional(fits: Field): Field {
  return (value, log, index) => value === null || fits(value, log, index);
}

function isTableOf(table: unknown, fits: (value: unknown, name: string) => boolean): boolean {
  return isRecord(table) && keysOf(table).every((name) => fits(table[name], name));
}

function isList(value: unknown): value is List {
  return Array.isArray(value);
}
