import { hasReturned, type Operation } from './history.ts';
import { textViewOf, type TextView } from './models/text.ts';
import { findConflict, type Block, type Member } from './zones.ts';

export type TextVerdict =
  | { readonly kind: 'ok' | 'undecided' }
  /** `evidence` is a subset of the operations that is not linearizable by itself. */
  | { readonly kind: 'violated'; readonly evidence: readonly Operation[] };

/**
 * Checks an appendable list or string in O(n log n), provided that appended items are unique and every read splits into
 * items unambiguously. A read then reveals the order of its items, so a write, the appends after it and the reads
 * between them form a block: they must be contiguous in any linearization (zones.ts). A completed update that was never
 * read is a block by itself. A compare-and-set leaves the result undecided, and a write of the empty value may.
 */
export function decideText(operations: readonly Operation[]): TextVerdict {
  if (operations.some(({ kind }) => kind === 'cas')) return { kind: 'undecided' };
  const view = textViewOf(operations);
  const relevant = withoutEmptyStart(operations, view);
  const tree = new PrefixTree(relevant, view);
  const reads = relevant.filter(({ kind }) => kind === 'read');
  const texts = new Map(reads.map((read) => [read, view.text(read.out)]));
  const sorted = [...reads].sort((a, b) => (texts.get(a) ?? '').length - (texts.get(b) ?? '').length);
  for (const read of sorted) {
    const fault = tree.place(read, texts.get(read) ?? '');
    if (fault !== null) return fault;
  }
  const conflict = findConflict(tree.blocks());
  if (conflict === null) return { kind: 'ok' };
  const named = conflict.precedes.flatMap(({ ended, began }) => (ended === null ? [began] : [ended, began]));
  return { kind: 'violated', evidence: tree.evidenceFor(named) };
}

/** Drops an initial write of the empty value. It changes nothing, but would be ambiguous with the initial value. */
function withoutEmptyStart(operations: readonly Operation[], view: TextView): readonly Operation[] {
  const first = operations.find(({ kind, value }) => kind === 'write' && view.text(value) === '');
  if (first === undefined || operations.some((other) => other !== first && other.call <= first.ret))
    return operations;
  return operations.filter((operation) => operation !== first);
}

/** A prefix of a value that was read. `maker` is the write or append that produced it from its parent. */
type PrefixNode = {
  readonly parent: PrefixNode | null;
  readonly maker: Operation | null;
  readonly text: string;
  readonly depth: number;
  /** The ID of its block. The block that starts from the initial value is UNWRITTEN. */
  readonly block: number;
  /** A read whose result has this prefix. */
  readonly shownBy: Operation;
  child: PrefixNode | null;
};

const UNWRITTEN = 0;

/**
 * The prefixes of all values read, each linked to the prefix that it extends. An append happens only once, so a node
 * has one parent and at most one child: reads of [a, b] and [a, c] cannot both be right. Each chain is one block.
 */
class PrefixTree {
  readonly #operations: readonly Operation[];
  readonly #view: TextView;
  /** The writes, which can only start a value. `#appends` can occur anywhere in it. */
  readonly #starts: ItemIndex;
  readonly #appends: ItemIndex;
  readonly #nodes = new Map<Operation, PrefixNode>();
  readonly #reads: { readonly read: Operation; readonly node: PrefixNode }[] = [];
  /** The node of the initial value. Null until a read needs it. */
  #unwritten: PrefixNode | null = null;
  /** The node at which the previous read ended, which is often a prefix of the next read. */
  #latest: PrefixNode | null = null;

  constructor(operations: readonly Operation[], view: TextView) {
    this.#operations = operations;
    this.#view = view;
    this.#starts = new ItemIndex(operations, 'write', view.text);
    this.#appends = new ItemIndex(operations, 'append', view.item);
  }

  /** Splits a read's result into items and adds it to the tree. Returns null if it is consistent so far. */
  place(read: Operation, text: string): TextVerdict | null {
    // A write of the empty value cannot be told apart from the initial value.
    if (this.#starts.isAmbiguous('') || this.#starts.at('', 0) !== null) return { kind: 'undecided' };
    let node = this.#latest !== null && text.startsWith(this.#latest.text) ? this.#latest : null;
    if (node?.text === '') node = null;
    while ((node?.text ?? '').length < text.length) {
      const position = node?.text.length ?? 0;
      const append = this.#appends.at(text, position);
      const start = node === null ? this.#starts.at(text, 0) : null;
      if (append === 'ambiguous' || start === 'ambiguous') return { kind: 'undecided' };
      if (append !== null && start !== null) return { kind: 'undecided' };
      const found = append ?? start;
      if (found === null) return { kind: 'violated', evidence: this.evidenceFor([read]) };
      const parent: PrefixNode | null = node ?? (append === null ? null : this.#unwrittenSeenBy(read));
      const next = this.#step(parent, found, read);
      if (next === null)
        return {
          kind: 'violated',
          evidence: this.evidenceFor(this.#conflictingReads(found.maker, read, parent)),
        };
      node = next;
    }
    node ??= this.#unwrittenSeenBy(read);
    this.#reads.push({ read, node });
    this.#latest = node;
    return null;
  }

  /** One block per chain or unread completed update. Updates have even levels; reads that end with one, the next. */
  blocks(): Block[] {
    const blocks = new Map<number | Operation, Member[]>();
    const put = (block: number | Operation, member: Member) => {
      const members = blocks.get(block);
      if (members === undefined) blocks.set(block, [member]);
      else members.push(member);
    };
    for (const operation of this.#operations) {
      if (operation.kind === 'read') continue;
      const node = this.#nodes.get(operation);
      if (node !== undefined) put(node.block, { operation, level: 2 * node.depth });
      else if (hasReturned(operation)) put(operation, { operation, level: 0 });
    }
    for (const { read, node } of this.#reads) put(node.block, { operation: read, level: 2 * node.depth + 1 });
    return [...blocks].map(([block, members]) => ({ members, isFirst: block === UNWRITTEN }));
  }

  /** Adds the reads and writes that establish the positions of the given operations. */
  evidenceFor(named: readonly Operation[]): Operation[] {
    const evidence = new Set(named);
    for (const operation of named) {
      const node = this.#nodes.get(operation);
      if (node !== undefined) evidence.add(node.shownBy);
    }
    for (const operation of [...evidence]) {
      if (operation.kind !== 'read') continue;
      for (const maker of this.#writersIn(operation)) evidence.add(maker);
    }
    return [...evidence];
  }

  #unwrittenSeenBy(read: Operation): PrefixNode {
    this.#unwritten ??= {
      parent: null,
      maker: null,
      text: '',
      depth: 0,
      block: UNWRITTEN,
      shownBy: read,
      child: null,
    };
    return this.#unwritten;
  }

  /**
   * Finds or creates the item's node under `parent`. Null if the item has another parent or the parent another child.
   */
  #step(parent: PrefixNode | null, { maker, text }: Item, read: Operation): PrefixNode | null {
    const known = this.#nodes.get(maker);
    if (known !== undefined) return known.parent === parent ? known : null;
    if (parent !== null && parent.child !== null) return null;
    const node: PrefixNode = {
      parent,
      maker,
      text: (parent?.text ?? '') + text,
      depth: (parent?.depth ?? -1) + 1,
      block: parent?.block ?? this.#nodes.size + 1,
      shownBy: read,
      child: null,
    };
    if (parent !== null) parent.child = node;
    this.#nodes.set(maker, node);
    return node;
  }

  /** The two reads that show one append after different prefixes, or different appends after one prefix. */
  #conflictingReads(maker: Operation, read: Operation, parent: PrefixNode | null): Operation[] {
    const other = this.#nodes.get(maker)?.shownBy ?? parent?.child?.shownBy;
    return other === undefined ? [read] : [read, other];
  }

  /** The writes and appends whose items appear in a read's result, up to the first that cannot be identified. */
  #writersIn(read: Operation): Operation[] {
    const text = this.#view.text(read.out);
    const makers: Operation[] = [];
    for (let position = 0; position < text.length;) {
      const item = this.#appends.at(text, position) ?? (position === 0 ? this.#starts.at(text, 0) : null);
      if (item === null || item === 'ambiguous') break;
      makers.push(item.maker);
      position += item.text.length;
    }
    return makers;
  }
}

type Item = { readonly maker: Operation; readonly text: string };

/** An index of the strings that writes or appends produce, for splitting a read's result. */
class ItemIndex {
  readonly #writers = new Map<string, Operation[]>();
  readonly #lengths: readonly number[];

  constructor(operations: readonly Operation[], kind: 'write' | 'append', textOf: TextView['text']) {
    for (const operation of operations) {
      if (operation.kind !== kind) continue;
      const text = textOf(operation.value);
      this.#writers.set(text, [...(this.#writers.get(text) ?? []), operation]);
    }
    this.#lengths = [...new Set([...this.#writers.keys()].map(({ length }) => length))];
  }

  isAmbiguous(text: string): boolean {
    return (this.#writers.get(text)?.length ?? 0) > 1;
  }

  /** The item that occurs in `text` at `position`: null if none does, 'ambiguous' if several do. */
  at(text: string, position: number): Item | 'ambiguous' | null {
    let found: Item | null = null;
    for (const length of this.#lengths) {
      const item = text.slice(position, position + length);
      // The text ends before an item of this length would.
      if (item.length < length) continue;
      const [maker, ...more] = this.#writers.get(item) ?? [];
      if (maker === undefined) continue;
      if (found !== null || more.length > 0) return 'ambiguous';
      found = { maker, text: item };
    }
    return found;
  }
}
