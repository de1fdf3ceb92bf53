import { spend } from '../../base/work-budget.ts';
import type { KeySnapshot, WriteSnapshot } from '../../engine/api.ts';
import { replaceInOrder, type Account, type Entry, type Rule, type Write } from './account.ts';
import { registerRule } from './register.ts';
import { setRule } from './set.ts';
import { counterRule, listRule } from './totals.ts';

/** Locks and ephemeral keys also end with their lease, so their absence is no loss. */
const sequenceRule: Rule = ({ entries }, { at }) => replaceInOrder(entries, at);
/** For a key that is used as several data types, or by column, which views do not show: its writes stay unknown. */
const noRule: Rule = () => undefined;

/** Applies a key's snapshots in order, and caches the result as far as no pending request can change it. */
export class KeyHistory {
  #rule: Rule = noRule;
  #account: Account = { entries: [], firstSeen: new Map() };
  #applied = 0;

  judge(writes: readonly Write[], past: readonly WriteSnapshot[], present: KeySnapshot): readonly Entry[] {
    const rule = ruleFor(writes);
    if (rule !== this.#rule) {
      this.#rule = rule;
      this.#account = { entries: [], firstSeen: new Map() };
      this.#applied = 0;
    }
    const apply = (account: Account, snapshot: KeySnapshot, position: number): void => {
      const { entries } = account;
      for (let next = writes[entries.length]; next && next.position < position; next = writes[entries.length])
        entries.push({ ...next, fate: 'unknown', cause: null });
      spend(1 + (entries.length >> 3));
      rule(account, snapshot);
    };
    const firstPending = writes.find(({ operation }) => operation.returned === null)?.position ?? Infinity;
    for (let next = past[this.#applied]; next && next.position <= firstPending; next = past[++this.#applied])
      apply(this.#account, next, next.position);
    const { entries, firstSeen } = this.#account;
    const draft = { entries: entries.map((entry) => ({ ...entry })), firstSeen: new Map(firstSeen) };
    for (const snapshot of past.slice(this.#applied)) apply(draft, snapshot, snapshot.position);
    apply(draft, present, Infinity);
    return draft.entries;
  }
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
