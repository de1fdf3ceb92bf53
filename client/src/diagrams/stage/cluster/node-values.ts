import { copiesOf, openingValue } from '../../../../../shared/analysis/copies.ts';
import { canonical } from '../../../../../shared/base/json.ts';
import { keysOf } from '../../../../../shared/base/table.ts';
import type { Simulation } from '../../../../../shared/engine/api.ts';
import type { NodeId, Stored } from '../../../../../shared/sim/operation.ts';
import type { ReplicaView } from '../../../../../shared/sim/protocol.ts';
import { systemFor } from '../../../../../shared/systems/system.ts';
import { keysOfWorkload, type Workload } from '../../../../../shared/workloads/workload.ts';
import { coloursOf } from '../parts/value-colours.ts';
import { clusterWords as words } from './words.ts';

/** A value as people read it. */
export type ShownValue = {
  readonly text: string;
  /** The items of a cart, a feed or a chat; null for a single value. */
  readonly items: readonly string[] | null;
  /** Null for a key that holds nothing. */
  readonly colour: string | null;
};

/** Values that running nodes hold: by node and key all concurrent ones; null where a node keeps no copy of a key. */
export type NodeValues = {
  readonly keys: readonly string[];
  readonly at: ReadonlyMap<NodeId, ReadonlyMap<string, readonly ShownValue[] | null>>;
};

/** The run that holdings are read from. */
type Run = Pick<Simulation, 'header' | 'world' | 'plan'>;

/** More are no longer read from afar. */
const KEYS_MAX = 6;
/** Workloads whose keys belong together: a balance says something beside the others only. */
const WHOLE = ['transfer', 'reserve', 'checkout'];

/** Values that every running node holds under the keys in use. */
export function nodeValuesOf(run: Run): NodeValues {
  const { header, world } = run;
  const views = new Map<NodeId, ReplicaView>();
  for (const node of header.nodes) {
    const { up, paused } = world.node(node);
    if (up && !paused) views.set(node, world.view(node));
  }
  const keys = keysInUse(run, [...views.values()]);
  const at = new Map(
    [...views.keys()].map((node) => [node, new Map<string, readonly ShownValue[] | null>()]),
  );
  for (const key of keys) {
    const kept = storedUnder(key, run, views);
    const texts = [...kept.values()].flat().flatMap(({ text, isBlank }) => (isBlank ? [] : [text]));
    const colours = coloursOf(texts);
    for (const [node, shown] of at) {
      const values = kept.get(node) ?? null;
      shown.set(
        key,
        values?.map(({ text, items }) => ({ text, items, colour: colours.get(text) ?? null })) ?? null,
      );
    }
  }
  return { keys, at };
}

type StoredValue = {
  readonly text: string;
  readonly items: readonly string[] | null;
  readonly isBlank: boolean;
};

function storedUnder(
  key: string,
  run: Run,
  views: ReadonlyMap<NodeId, ReplicaView>,
): Map<NodeId, readonly StoredValue[]> {
  const isList = systemFor(run.plan.system, key).kinds.includes('append');
  const blank = blankOf(run.plan.workload, key);
  return new Map(
    [...copiesOf(key, run, views)].map(([node, { values }]) => [
      node,
      values.length === 0 ? [blank] : values.map((value) => keep(value, isList)),
    ]),
  );
}

function keep(value: Stored, isList: boolean): StoredValue {
  if (value === null || typeof value !== 'object')
    return { text: String(value ?? words.nothing), items: null, isBlank: value === null };
  const texts = value.map(String);
  // A set comes in any order; a list in another order is another list.
  const items = isList ? texts : texts.sort();
  return { text: items.length === 0 ? words.empty : items.join(', '), items, isBlank: items.length === 0 };
}

/** How a key reads that nobody has written: an application takes money and goods for granted. */
function blankOf(workload: Workload, key: string): StoredValue {
  const kind = workload.offers.find(({ keys }) => keys.includes(key))?.kind;
  const number = openingValue(workload, key);
  if (number !== null) return { text: String(number), items: null, isBlank: false };
  const text =
    kind === 'reserve' || kind === 'lock' ? words.free : kind === 'add' ? words.empty : words.nothing;
  return { text, items: null, isBlank: true };
}

function keysInUse({ world, plan }: Run, views: readonly ReplicaView[]): string[] {
  const offered = keysOfWorkload(plan.workload);
  const isWhole = WHOLE.includes(plan.workload.offers[0]?.kind ?? '');
  const used = new Set(isWhole ? offered : offered.slice(0, 1));
  const isQueue = (key: string): boolean =>
    offered.some((known) => key !== known && key.startsWith(`${known}/`));
  for (const { data } of views) for (const key of keysOf(data)) if (!isQueue(key)) used.add(key);
  const known = offered.filter((key) => used.has(key));
  const others = [...used].filter((key) => !offered.includes(key)).sort();
  const all = [...known, ...others];
  if (all.length <= KEYS_MAX) return all;
  // Those that were asked for last are what the room talks about.
  const latest = new Set<string>();
  for (let i = world.operations.length - 1; i >= 0 && latest.size < KEYS_MAX; i--) {
    const key = world.operations[i]?.key ?? '';
    if (used.has(key)) latest.add(key);
  }
  const chosen = new Set([...latest, ...all].slice(0, KEYS_MAX));
  return all.filter((key) => chosen.has(key));
}

/** One version of a key, and how many of some nodes have it. */
export type Version = { readonly values: readonly ShownValue[]; readonly nodes: number };

/** Values that these nodes hold under a key, the version that most of them have first. Empty where none keeps a copy. */
export function versionsAt({ at }: NodeValues, key: string, nodes: readonly NodeId[]): readonly Version[] {
  const versions = new Map<string, { values: readonly ShownValue[]; nodes: number }>();
  for (const node of nodes) {
    const values = at.get(node)?.get(key);
    if (values === undefined || values === null) continue;
    const text = canonical(values.map((value) => value.text).sort());
    const known = versions.get(text);
    if (known === undefined) versions.set(text, { values, nodes: 1 });
    else known.nodes++;
  }
  return [...versions.values()].sort((a, b) => b.nodes - a.nodes);
}
