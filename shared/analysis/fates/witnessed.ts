import { groupBy } from '#shared/base/group-by.ts';
import { chargeBudget } from '#shared/base/work-budget.ts';
import type { ChangeTree } from '#shared/engine/witness/change-tree.ts';
import { NONE, type ChangeId } from '#shared/engine/witness/log.ts';
import type { MemberCopy } from '#shared/engine/witness/witness.ts';
import type { Word } from '#shared/histories/roles.ts';
import type { OperationRecord, Value } from '#shared/sim/operation.ts';
import type { WriteFate } from './model.ts';

/** `isConfirmed`: its client was told that it took effect. */
export type Request = {
  readonly operation: OperationRecord;
  readonly action: Word | null;
  readonly isConfirmed: boolean;
};

/** A change in a key's history, which has no request if it only copied or moved the key. */
type Link = { readonly request: Request | undefined; readonly change: ChangeId };

/** Copies with the same head, which are looked at once. `has`: whether one of them should have a key. */
type CopyGroup = { readonly last: ReadonlyMap<string, ChangeId>; readonly has: (key: string) => boolean };

/** The first later write that undid a write, if any, and whether a confirmed one did. */
type Undoing = { readonly by: Request | null; readonly isConfirmed: boolean };

/** The writes that made one copy of a key, in order. */
type History = {
  readonly last: ChangeId;
  readonly steps: readonly Request[];
  readonly writes: ReadonlyMap<Request, Undoing>;
  /** Whether a node that should have the key has this history. */
  readonly isOnReplica: () => boolean;
};

const NOT_UNDONE: Undoing = { by: null, isConfirmed: false };

/** These leave the rest of a value as it is, so no write takes the place of a lost one. */
const PARTIAL: readonly Request['action'][] = ['add', 'remove', 'append', 'transfer'];
const RELATIVE: readonly Request['action'][] = [...PARTIAL, 'increment', 'take'];

/** Judges the writes of one store by the histories that its witness has seen. README.md in this folder has the rule. */
export class WitnessedFates {
  readonly #tree: ChangeTree;
  readonly #requests: ReadonlyMap<string, Request>;
  readonly #copies: readonly CopyGroup[];

  /** `requests`: all writes, by operation ID. */
  constructor(tree: ChangeTree, copies: readonly MemberCopy[], requests: ReadonlyMap<string, Request>) {
    this.#tree = tree;
    this.#requests = requests;
    this.#copies = [...groupBy(copies, ({ head }) => head)].map(([head, alike]) => {
      const shards = [...new Map(alike.map(({ shard }) => [shard.id, shard])).values()];
      return { last: tree.lastChanges(head), has: (key) => shards.some((shard) => shard.has(key)) };
    });
  }

  /** Returns a function that judges any write of the key that may have taken effect. */
  of(key: string): (id: string) => WriteFate {
    const histories = this.#historiesOf(key);
    return (id) => {
      const request = this.#requests.get(id);
      return request === undefined ? fate('unknown') : this.#judge(request, histories);
    };
  }

  #judge(request: Request, histories: readonly History[]): WriteFate {
    const own = histories.filter(({ writes }) => writes.has(request));
    const others = histories.filter(({ writes }) => !writes.has(request));
    if (!request.isConfirmed && (own.length === 0 || others.some(({ isOnReplica }) => isOnReplica())))
      return fate('unknown');
    if (own.length === 0) return this.#judgeMissing(request, histories);
    const undoings = own.map(({ writes }) => writes.get(request) ?? NOT_UNDONE);
    const undoing = undoings.find(({ isConfirmed }) => isConfirmed);
    if (undoing !== undefined || undoings.every(({ by }) => by !== null))
      return fate('replaced', (undoing ?? undoings[0])?.by);
    if (RELATIVE.includes(request.action)) return fate('kept');
    const rival = others
      .flatMap(({ steps }) => steps.at(-1) ?? [])
      .find((last) => last.isConfirmed && !own.some(({ writes }) => writes.has(last)));
    return rival === undefined ? fate('kept') : fate('conflicting', rival);
  }

  /** A loss names the last surviving write that was sent before the discard, so later writes do not change it. */
  #judgeMissing({ operation, action }: Request, histories: readonly History[]): WriteFate {
    const change = this.#tree.changeOf(operation.id);
    // A write that the witness never saw is no evidence of a loss.
    if (change === undefined) return fate('unknown');
    if (PARTIAL.includes(action)) return fate('lost');
    const discardedAt = this.#tree.discardedAt(change);
    const [latest] = histories.toSorted((a, b) => b.last - a.last);
    return fate(
      'lost',
      latest?.steps.findLast((kept) => kept.operation.invoked <= discardedAt),
    );
  }

  #historiesOf(key: string): History[] {
    const handedOver = this.#tree.handedOver(key);
    const byLastChange = groupBy(this.#copies, ({ last, has }) => {
      const own = last.get(key) ?? NONE;
      return handedOver > own && has(key) ? handedOver : own;
    });
    return [...byLastChange].flatMap(([last, copies]) => {
      let isOnReplica: boolean | undefined;
      const history = { last, isOnReplica: () => (isOnReplica ??= copies.some(({ has }) => has(key))) };
      const changes = this.#changesUpTo(last);
      const hasNoOps = this.#tree.noOpsOf(key).length > 0;
      // Another shard's empty history would contain every write that found the key missing.
      if (hasNoOps && changes.every(({ request }) => request === undefined) && !history.isOnReplica())
        return [];
      const steps = this.#withNoOps(key, changes);
      chargeBudget(steps.length);
      return [{ ...history, steps, writes: undoingsIn(steps) }];
    });
  }

  /** The first item stands for the time before the key's first change. */
  #changesUpTo(last: ChangeId): Link[] {
    return [{ id: NONE, operation: null }, ...this.#tree.history(last)].map(({ id, operation }) => ({
      change: id,
      request: operation === null ? undefined : this.#requests.get(operation),
    }));
  }

  /** A write that changed nothing follows the change that it found, unless the next one was confirmed before it was sent. */
  #withNoOps(key: string, changes: readonly Link[]): Request[] {
    const noOps = groupBy(this.#tree.noOpsOf(key), ({ found }) => found);
    const steps: Request[] = [];
    let nextConfirmedAt = Infinity;
    for (const { change, request } of changes.toReversed()) {
      for (const { operation } of noOps.get(change)?.toReversed() ?? []) {
        const noOp = this.#requests.get(operation);
        if (noOp !== undefined && noOp.operation.invoked <= nextConfirmedAt) steps.push(noOp);
      }
      if (request === undefined) continue;
      steps.push(request);
      nextConfirmedAt = request.isConfirmed ? (request.operation.returned ?? Infinity) : Infinity;
    }
    return steps.reverse();
  }
}

function fate(name: WriteFate['fate'], cause?: Request | null): WriteFate {
  return { fate: name, cause: cause?.operation.id ?? null };
}

/** A write is undone by a later write of the whole value, or by the opposite edit of the same item. */
function undoingsIn(steps: readonly Request[]): Map<Request, Undoing> {
  const undoings = new Map<Request, Undoing>();
  let ofAll = NOT_UNDONE;
  /** What undoes an edit of an item, if that comes before the next write of the whole value. */
  const ofItem = { add: new Map<Value, Undoing>(), remove: new Map<Value, Undoing>() };
  const precede = (request: Request, later: Undoing): Undoing => ({
    by: request,
    isConfirmed: request.isConfirmed || later.isConfirmed,
  });
  for (const request of steps.toReversed()) {
    const { action, operation } = request;
    const undoingOf = (edit: 'add' | 'remove'): Undoing => ofItem[edit].get(operation.value) ?? ofAll;
    const isEdit = action === 'add' || action === 'remove';
    // A retry can apply a write twice, and then the later time counts.
    if (!undoings.has(request)) undoings.set(request, isEdit ? undoingOf(action) : ofAll);
    if (isEdit) {
      const opposite = action === 'add' ? 'remove' : 'add';
      ofItem[opposite].set(operation.value, precede(request, undoingOf(opposite)));
    } else if (!RELATIVE.includes(action)) {
      ofAll = precede(request, ofAll);
      for (const edits of [ofItem.add, ofItem.remove])
        for (const [item, later] of edits) edits.set(item, precede(request, later));
    }
  }
  return undoings;
}
