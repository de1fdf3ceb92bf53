import { bytesToHex } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { platform } from '#platform';
import { difference, isRecord, patch, type Delta } from '../../../shared/base/delta.ts';
import type { State } from '../../../shared/engine/api.ts';
import type { Place } from '../../../shared/recording/read.ts';
import type { NodeId } from '../../../shared/sim/operation.ts';
import type { Pause, Store } from '../../stores/store.ts';
import type { HeardTable } from '../seats/feeds.ts';

/**
 * All that a class goes on from, as of a checkpoint, so that only the lines after it are folded again. It is a short
 * cut: the recording alone decides, and a bookmark that does not agree with it is passed over.
 */
export type RestartSnapshot = {
  /** Where the checkpoint's moment is: its line follows, perhaps after some entries. */
  readonly place: Place;
  readonly state: State;
  /** The last references, and which entries they are of. */
  readonly references: readonly (readonly [ref: string, seq: number])[];
  readonly stopped: ReadonlyMap<NodeId, 'pause' | 'crash'>;
  readonly heard: HeardTable;
};

/** Why a bookmark cannot be used. */
export class SnapshotError extends Error {
  override readonly name = 'SnapshotError';
}

/** Characters in one line, about: each is a short piece of work. */
const LINE = 50_000;
/** Items from this length on are written as differences from the one before: nodes of a cluster resemble each other. */
const LONG = 2000;
/** Lists lie at most so deep in a state. */
const DEPTH = 3;

const Head = v.looseObject({ program: v.string() });
const Foot = v.strictObject({ sha256: v.string() });

type HeadLine = {
  readonly program: string;
  readonly place: Place;
  readonly references: RestartSnapshot['references'];
  readonly stopped: readonly (readonly [NodeId, 'pause' | 'crash'])[];
  /** Everybody that heard or was heard: other lines give their places here. */
  readonly names: readonly NodeId[];
  /** The state, with its lists empty. */
  readonly rest: unknown;
};
type PartLine =
  /** More items of the list that lies there in the state. */
  | { readonly list: readonly string[]; readonly items: readonly unknown[] }
  | { readonly list: readonly string[]; readonly changes: readonly Delta[] }
  /** From whom a node has heard, by place and time. */
  | { readonly by: number; readonly heard: readonly number[] };

/** A list in a state, and the names of the fields that lead to it. */
type List = { readonly path: readonly string[]; readonly items: readonly unknown[] };

/**
 * A bookmark's lines, each a short piece of work. `program` names the program that folds: no other may go on from it.
 * Only its engine knows what is in a state: here it is plain data, most of it in a few long lists.
 */
export function* packSnapshot(snapshot: RestartSnapshot, program: string): Generator<string> {
  const sum = platform.createSha256();
  const counted = (text: string): string => {
    sum.update(text);
    return text;
  };
  const { place, references, stopped, heard, state } = snapshot;
  const lists: List[] = [];
  const rest = withoutLists(state, [], lists);
  const places = new Map<NodeId, number>();
  for (const [by, row] of heard) for (const name of [by, ...row.keys()]) places.set(name, 0);
  const names = [...places.keys()];
  for (const [index, name] of names.entries()) places.set(name, index);
  const head: HeadLine = { program, place, references, stopped: [...stopped], names, rest };
  yield counted(JSON.stringify(head));
  for (const list of lists) for (const line of linesOf(list)) yield counted(line);
  for (const [by, row] of heard) {
    // Somebody who was first heard since then is heard again.
    const known = [...row].filter(([from]) => places.has(from));
    const line: PartLine = {
      by: places.get(by) ?? 0,
      heard: known.flatMap(([from, at]) => [places.get(from) ?? 0, at]),
    };
    if (places.has(by)) yield counted(JSON.stringify(line));
  }
  yield JSON.stringify({ sha256: bytesToHex(sum.digest()) });
}

/** Plain data with its lists of records empty, which are put into `lists`. */
function withoutLists(value: unknown, path: readonly string[], lists: List[]): unknown {
  if (Array.isArray(value)) {
    const items: readonly unknown[] = value;
    if (!isRecord(items[0])) return items;
    lists.push({ path, items });
    return [];
  }
  if (!isRecord(value) || path.length === DEPTH) return value;
  const entries = Object.entries(value);
  return Object.fromEntries(
    entries.map(([name, part]) => [name, withoutLists(part, [...path, name], lists)]),
  );
}

function* linesOf({ path, items }: List): Generator<string> {
  const areLong = JSON.stringify(items[0]).length >= LONG;
  const line = (parts: readonly string[]): string =>
    `{"list":${JSON.stringify(path)},"${areLong ? 'changes' : 'items'}":[${parts.join()}]}`;
  let parts: string[] = [];
  let length = 0;
  for (const [index, item] of items.entries()) {
    const part = JSON.stringify(areLong ? difference(items[index - 1] ?? null, item) : item);
    parts.push(part);
    length += part.length;
    if (length < LINE) continue;
    yield line(parts);
    parts = [];
    length = 0;
  }
  if (parts.length > 0) yield line(parts);
}

/** The bookmark of a recording; null where there is none that this program wrote. Throws SnapshotError when it is damaged. */
export async function loadSnapshot(store: Store, id: string, pause: Pause): Promise<RestartSnapshot | null> {
  const text = await store.readSnapshot(id);
  if (text === undefined) return null;
  const unpacking = unpackSnapshot(text, platform.programId);
  for (;;) {
    const { done, value } = unpacking.next();
    if (done === true) return value;
    await pause();
  }
}

/** Reads a bookmark, and pauses after each line; null when another program wrote it. Throws SnapshotError. */
export function* unpackSnapshot(text: string, program: string): Generator<void, RestartSnapshot | null> {
  const lines = text.split('\n');
  // A file ends with a line break.
  if (lines.pop() !== '') throw new SnapshotError('it is incomplete');
  const foot = v.safeParse(Foot, parse(lines.pop()));
  const head = parse(lines.shift());
  const known = v.safeParse(Head, head);
  if (!known.success || !foot.success) throw new SnapshotError('it is incomplete');
  if (known.output.program !== program) return null;
  yield* checkSum([text.slice(0, text.indexOf('\n')), ...lines], foot.output.sha256);
  // This very program wrote these lines, and they are as it wrote them.
  const { place, references, stopped, names, rest } = head as HeadLine;
  const heard: HeardTable = new Map();
  for (const line of lines) {
    const part = JSON.parse(line) as PartLine;
    if ('by' in part) heard.set(names[part.by] ?? '', heardOf(part.heard, names));
    else {
      const list = listAt(rest, part.list);
      if ('items' in part) list.push(...part.items);
      else for (const change of part.changes) list.push(patch(list.at(-1) ?? null, change));
    }
    yield;
  }
  return { place, references, stopped: new Map(stopped), heard, state: rest as State };
}

function listAt(rest: unknown, path: readonly string[]): unknown[] {
  return path.reduce((value, name) => (value as Readonly<Record<string, unknown>>)[name], rest) as unknown[];
}

function* checkSum(lines: readonly string[], expected: string): Generator<void> {
  const sum = platform.createSha256();
  for (const line of lines) {
    sum.update(line);
    yield;
  }
  if (bytesToHex(sum.digest()) !== expected) throw new SnapshotError('it was changed');
}

function heardOf(row: readonly number[], names: readonly NodeId[]): Map<NodeId, number> {
  const heard = new Map<NodeId, number>();
  for (let i = 0; i < row.length; i += 2) heard.set(names[row[i] ?? 0] ?? '', row[i + 1] ?? 0);
  return heard;
}

function parse(line: string | undefined): unknown {
  try {
    return line === undefined ? null : JSON.parse(line);
  } catch {
    return null;
  }
}
