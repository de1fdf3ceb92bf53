// Works out which updates each read of a set or list saw, for the weak checks in visibility.ts. A "put" is an add or an
// append, and a "look" is a read or a `contains`. For example, after puts of a and b, a read of [a] has the first put
// in `shown` and the second in `lacking`.

import type { Json } from '#shared/base/json.ts';
import {
  byCall,
  byClient,
  byKey,
  hasReturned,
  canonicalText,
  type History,
  type Operation,
} from '../history.ts';
import { groupBy } from '#shared/base/group-by.ts';
import { isText } from '../models/index.ts';
import { keyName } from '../phrases.ts';

/**
 * The visibility relation of a history of sets and lists. An item that was put only once shows which
 * operation a reader saw, as a unique value does in a register.
 */
export type Collections = {
  readonly kind: 'known';
  /** The looks, and the unambiguous puts that took effect, in call order. */
  readonly operations: readonly Operation[];
  /** For each look, the puts whose items it returned, in the order returned. */
  readonly shown: ReadonlyMap<Operation, readonly Operation[]>;
  /** For each look, the puts whose items it asked about but did not return. */
  readonly lacking: ReadonlyMap<Operation, readonly Operation[]>;
  /** Each client's operations. While a witness is shrunk, a put may be in no session: it then has no client or time. */
  readonly sessions: readonly (readonly Operation[])[];
  /** True if the key is a list, whose reads reveal the order of the puts. */
  readonly isOrdered: (key: string) => boolean;
  /** Why finding no contradiction would be inconclusive. Null if it would be conclusive. */
  readonly doubt: string | null;
};

/** `thin-air`: a look returned an item that nobody put, or returned one twice. */
export type CollectionsResult =
  | Collections
  | { readonly kind: 'undecided'; readonly reason: string }
  | { readonly kind: 'thin-air'; readonly witness: readonly Operation[] };

/** Cached, because every weak model needs the same result. */
const cache = new WeakMap<History, CollectionsResult>();

/**
 * Finds the puts on a history's sets and lists, and which looks saw them. Items that were removed or put more
 * than once are ignored, because their absence or origin is ambiguous.
 */
export function collectionsOf(history: History): CollectionsResult {
  const known = cache.get(history);
  if (known !== undefined) return known;
  const collections = findCollections(history);
  cache.set(history, collections);
  return collections;
}

function findCollections({ model, operations }: History): CollectionsResult {
  const parts = [...byKey(operations)].filter(([, part]) => model === 'set' || isText(model, part));
  if (parts.some(([, part]) => pairsOf(part) > MAX_PAIRS)) {
    return { kind: 'undecided', reason: 'there are too many reads of too many items' };
  }
  const puts: Operation[] = [];
  const looks = new Map<Operation, readonly Operation[]>();
  let doubt: string | null = null;
  for (const [key, part] of parts) {
    if (part.some(({ kind }) => kind === 'write' || kind === 'cas')) {
      return { kind: 'undecided', reason: `the list under ${keyName(key)} was also replaced as a whole` };
    }
    const items = new ItemIndex(part);
    doubt ??= items.doubt(key);
    puts.push(...items.puts.values());
    for (const look of part.filter(isLook)) {
      if (look.kind === 'read' && look.out !== null && !Array.isArray(look.out)) {
        return {
          kind: 'undecided',
          reason: `the string under ${keyName(key)} does not show what was appended`,
        };
      }
      const shown = items.shownTo(look);
      if (shown === null) return { kind: 'thin-air', witness: items.evidence(look) };
      looks.set(look, shown);
    }
  }
  const seen = new Set([...looks.values()].flat());
  // A put with an unknown outcome counts only if some look saw it.
  const happened = puts.filter((put) => hasReturned(put) || seen.has(put));
  return { ...buildRelation(byCall([...happened, ...looks.keys()]), looks, happened), doubt };
}

/** The limit on looks × updates for one key. Each pair takes a few bytes. */
const MAX_PAIRS = 30_000_000;

function pairsOf(part: readonly Operation[]): number {
  const looks = part.filter(isLook).length;
  return looks * (part.length - looks);
}

/** Restricts the relation to `kept`, for shrinking a witness. Other puts that they saw remain, without a session. */
export function restrictCollections(collections: Collections, kept: ReadonlySet<Operation>): Collections {
  const { shown, doubt } = collections;
  const looks = new Map([...shown].filter(([look]) => kept.has(look)));
  const puts = new Set([...[...kept].filter((each) => !isLook(each)), ...[...looks.values()].flat()]);
  const operations = byCall([...new Set([...puts, ...looks.keys()])]);
  return { ...buildRelation(operations, looks, [...puts], kept), doubt };
}

function buildRelation(
  operations: readonly Operation[],
  shown: ReadonlyMap<Operation, readonly Operation[]>,
  puts: readonly Operation[],
  kept: ReadonlySet<Operation> = new Set(operations),
): Omit<Collections, 'doubt'> {
  const ofKey = groupBy(puts, ({ key }) => key);
  const lists = new Set(puts.filter(({ kind }) => kind === 'append').map(({ key }) => key));
  const lacking = [...shown].map(([look, puts]): [Operation, Operation[]] => {
    const known = new Set(puts);
    const covered = (ofKey.get(look.key) ?? []).filter((put) => covers(look, put));
    return [look, covered.filter((put) => !known.has(put))];
  });
  return {
    kind: 'known',
    operations,
    shown,
    lacking: new Map(lacking),
    sessions: [...byClient(operations.filter((each) => kept.has(each))).values()],
    isOrdered: (key) => lists.has(key),
  };
}

export function isLook({ kind }: Operation): boolean {
  return kind === 'read' || kind === 'contains';
}

export function uniqueByCall(...operations: readonly Operation[]): Operation[] {
  return byCall([...new Set(operations)]);
}

/** A read covers every item of its key, and a `contains` only one. */
function covers({ kind, value }: Operation, put: Operation): boolean {
  return kind === 'read' || canonicalText(value) === canonicalText(put.value);
}

/** The items of one key, and the puts that added them. */
class ItemIndex {
  /** The only put of each unambiguous item. */
  readonly puts = new Map<string, Operation>();
  /** The puts of each ambiguous item: one that was removed or put more than once. */
  readonly #ambiguous = new Map<string, readonly Operation[]>();
  /** True if a remove reported whether its item was present. This check does not use that result. */
  readonly #hasRemoveResults: boolean;

  constructor(part: readonly Operation[]) {
    this.#hasRemoveResults = part.some(({ kind, out }) => kind === 'remove' && typeof out === 'boolean');
    const removed = new Set(
      part.filter(({ kind }) => kind === 'remove').map(({ value }) => canonicalText(value)),
    );
    const puts = part.filter(({ kind }) => kind === 'add' || kind === 'append');
    for (const [item, writers] of groupBy(puts, ({ value }) => canonicalText(value))) {
      const [put, ...others] = writers;
      if (put !== undefined && others.length === 0 && !removed.has(item)) this.puts.set(item, put);
      else this.#ambiguous.set(item, writers);
    }
  }

  doubt(key: string): string | null {
    const [item] = this.#ambiguous.keys();
    if (this.#hasRemoveResults)
      return `a removal under ${keyName(key)} reported whether the item was present`;
    if (item === undefined) return null;
    return `${item} was removed from ${keyName(key)} or added more than once, so reads cannot be matched to writes`;
  }

  /** The puts of the unambiguous items that a look returned. Null if one was never put, or was returned twice. */
  shownTo({ kind, value, out }: Operation): Operation[] | null {
    const items = (kind === 'read' ? itemsOf(out) : out === true ? [canonicalText(value)] : []).filter(
      (item) => !this.#ambiguous.has(item),
    );
    const puts = items.flatMap((item) => this.puts.get(item) ?? []);
    return puts.length < items.length || new Set(puts).size < puts.length ? null : puts;
  }

  /** The witness of an impossible result: the look, plus the only put of an item that it returned twice. */
  evidence(look: Operation): Operation[] {
    const items = look.kind === 'read' ? itemsOf(look.out) : [];
    if (items.some((item) => !this.puts.has(item) && !this.#ambiguous.has(item))) return [look];
    const twice = items.find((item, index) => this.puts.has(item) && items.indexOf(item) < index);
    const put = twice === undefined ? undefined : this.puts.get(twice);
    return put === undefined ? [look] : byCall([put, look]);
  }
}

function itemsOf(out: Json): string[] {
  return ((out ?? []) as readonly Json[]).map(canonicalText);
}
