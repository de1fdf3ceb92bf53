import { chargeBudget } from '#shared/base/work-budget.ts';
import type { KeySnapshot } from '#shared/engine/api.ts';
import type { LossSnapshot } from '#shared/engine/witness/log.ts';
import {
  isFinal,
  replaceInOrder,
  setFate,
  type Account,
  type Entry,
  type Rule,
  type Write,
} from './account.ts';
import { registerRule } from './register.ts';
import { setRule } from './set.ts';
import { counterRule, doubtUncoveredChanges, listRule } from './totals.ts';
import { doubtUnobservedDeletes, doubtUnobservedEdits } from './unobserved.ts';

/** The latest writes are always looked at. A loss also reopens older ones, since it may undo what replaced them. */
const RECENT = 8;
const REOPENED_MAX = 500;
/** Snapshots are skipped to stay within this many entries looked at per write, as a counter's never retire. */
const WORK_PER_WRITE = 64;

/** Locks and ephemeral keys also end with their lease, so their absence is no loss. */
const sequenceRule: Rule = ({ entries }, { at }) => replaceInOrder(entries, at);
/** For a key that is used as several data types, or by column, which views do not show: its writes stay unknown. */
const noRule: Rule = () => undefined;

/**
 * `isAtomic`: the store applies every change atomically and in one order. `hadFault`: the run has had a lost disk or a
 * wrong clock.
 */
export type LossRisks = { readonly isAtomic: boolean; readonly hadFault: boolean };

/** Applies a key's snapshots in order, and caches the result as far as no pending request can change it. */
export class KeyHistory {
  #rule: Rule = noRule;
  #account: Account = emptyAccount();
  #applied = 0;
  readonly #upgrade: (snapshot: KeySnapshot) => KeySnapshot;

  /** `upgrade` adds what an older engine's snapshot lacks. */
  constructor(upgrade: (snapshot: KeySnapshot) => KeySnapshot) {
    this.#upgrade = upgrade;
  }

  judge(
    writes: readonly Write[],
    past: readonly LossSnapshot[],
    present: KeySnapshot,
    risks: LossRisks,
  ): readonly Entry[] {
    const rule = ruleFor(writes);
    if (rule !== this.#rule) {
      this.#rule = rule;
      this.#account = emptyAccount();
      this.#applied = 0;
    }
    const applyPast = (account: Account, snapshot: LossSnapshot): void => {
      const needed = Math.floor(account.entries.length / WORK_PER_WRITE);
      if ((writes[account.all.length + needed - 1]?.position ?? Infinity) >= snapshot.position && needed > 0)
        return;
      addWrites(account, writes, snapshot.position);
      applySnapshot(account, this.#upgrade(snapshot), rule);
      const next = writes[account.all.length];
      const isAtRequest = next?.position === snapshot.position && next.operation.invoked === snapshot.at;
      if (isAtRequest && snapshot.isComplete) account.observed.add(next.index);
    };
    const firstPending = writes.find(({ operation }) => operation.returned === null)?.position ?? Infinity;
    for (let next = past[this.#applied]; next && next.position <= firstPending; next = past[++this.#applied])
      applyPast(this.#account, next);
    const draft = copyOf(this.#account);
    for (const snapshot of past.slice(this.#applied)) applyPast(draft, snapshot);
    addWrites(draft, writes, Infinity);
    applySnapshot(draft, this.#upgrade(present), rule);
    withdrawUnproven(draft, present, rule, risks);
    return draft.all;
  }
}

/** Makes a fate `unknown` if the write may have been lost without a snapshot showing it. */
function withdrawUnproven(account: Account, present: KeySnapshot, rule: Rule, risks: LossRisks): void {
  const { copies, isComplete } = present;
  if (risks.hadFault && !isComplete && copies.length === 0) {
    // The data may be in a log that nobody has replayed yet, or on a disk that was lost.
    for (const entry of account.entries) if (entry.fate === 'kept') setFate(entry, 'unknown');
  }
  if (!risks.hadFault && risks.isAtomic) return;
  if (rule === setRule) doubtUnobservedEdits(account);
  if (rule === registerRule) doubtUnobservedDeletes(account);
  // A CRDT, which has no version, merges every change that any copy has.
  const mayLoseChanges = risks.hadFault || copies.some(({ version }) => version !== '');
  const isTotal = rule === counterRule || rule === listRule;
  if (isTotal && isComplete && mayLoseChanges) doubtUncoveredChanges(account, present);
}

function emptyAccount(): Account {
  return { all: [], entries: [], held: [], firstSeen: new Map(), observed: new Set() };
}

function copyOf({ all, entries, held, firstSeen, observed }: Account): Account {
  const copies = all.map((entry) => entryFor(entry, entry.fate, entry.cause));
  return {
    all: copies,
    entries: entries.flatMap(({ index }) => copies[index] ?? []),
    held,
    firstSeen: new Map(firstSeen),
    observed: new Set(observed),
  };
}

function entryFor(
  { operation, action, index, position, side }: Write,
  fate: Entry['fate'],
  cause: Entry['cause'],
): Entry {
  return { operation, action, index, position, side, fate, cause };
}

function addWrites({ all, entries }: Account, writes: readonly Write[], before: number): void {
  for (let next = writes[all.length]; next && next.position < before; next = writes[all.length]) {
    const entry = entryFor(next, 'unknown', null);
    all.push(entry);
    entries.push(entry);
  }
}

function applySnapshot(account: Account, snapshot: KeySnapshot, rule: Rule): void {
  const { all, entries } = account;
  const before = entries.map(({ fate, cause }) => ({ fate, cause }));
  chargeBudget(entries.length);
  rule(account, snapshot);
  if (
    entries.length < all.length &&
    entries.some(({ fate }, i) => fate === 'lost' && before[i]?.fate !== 'lost')
  ) {
    for (const [i, entry] of entries.entries()) Object.assign(entry, before[i]);
    account.entries = [
      ...entries.filter(({ index }) => index < all.length - REOPENED_MAX),
      ...all.slice(-REOPENED_MAX),
    ];
    chargeBudget(account.entries.length);
    rule(account, snapshot);
  }
  const isRetired = (entry: Entry): boolean =>
    entry.fate === 'replaced' &&
    isFinal(entry, account) &&
    entry.index < all.length - RECENT &&
    !account.held.includes(entry.index);
  account.entries = account.entries.filter((entry) => !isRetired(entry));
}

function ruleFor(writes: readonly Write[]): Rule {
  const [rule = registerRule, other] = [...new Set(writes.map(ruleRequiredBy))].filter((one) => one !== null);
  return other === undefined ? rule : noRule;
}

/** Null for a write of the whole value, which every rule accepts. */
function ruleRequiredBy({ action, operation }: Write): Rule | null {
  if (operation.options?.['column'] !== undefined) return noRule;
  switch (action) {
    case 'add':
    case 'remove':
    case null:
      return setRule;
    case 'increment':
    case 'take':
    case 'transfer':
      return counterRule;
    case 'append':
      return listRule;
    case 'lock':
    case 'unlock':
    case 'create for a session':
      return sequenceRule;
    default:
      return null;
  }
}
