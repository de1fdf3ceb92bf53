import { failureOf } from '#shared/describe/failure.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { OPENING_BALANCE } from '#shared/workloads/programs.ts';
import { isReading } from '../rules/model.ts';
import { rulesOf } from '../rules/system-rules.ts';
import { balanceHistoryOf, unanimous, type Account, type Balance } from './balance-history.ts';
import { heldAt } from './copies.ts';
import type { Change } from './copy-history.ts';
import type { Half } from './model.ts';
import type { HalfTrail, SentMessage } from './observations.ts';
import type { Route } from './route.ts';

/** How far a transfer has got. `hasOnlyRead`: it is still waiting, and has sent nothing but reads. */
type Progress = {
  readonly route: Route | undefined;
  readonly hasOnlyRead: boolean;
  readonly messages: readonly SentMessage[];
};

const NO_TRAIL = { storedAt: undefined, losses: [], replacedBy: undefined };

/** Where several histories fit the copies, it claims only what holds in all of them. */
export function followHalf(account: Account, transfer: OperationRecord, progress: Progress): HalfTrail {
  const { key } = account.probe;
  const isConfirmed = isConfirmedOn(key, transfer);
  if (!isConfirmed && isNotBegun(account, transfer, progress)) return { key, outcome: 'unseen', ...NO_TRAIL };
  const history = balanceHistoryOf(account);
  const untraced = isConfirmed && addsUp(account) ? 'kept' : 'stored';
  if (history === null) return { key, outcome: isConfirmed ? untraced : 'unknown', ...NO_TRAIL };
  const included = new Map<Balance, boolean | undefined>();
  for (const balance of history.balances) {
    const ways = balance.origins.map(({ write, parent }) => write === transfer || included.get(parent));
    included.set(balance, balance.firstAt >= transfer.invoked && unanimous(ways));
  }
  const isIn = (holding: Change['before']): boolean | undefined => {
    const answers = history.balancesIn(holding).map((balance) => included.get(balance));
    return answers.includes(true) || unanimous(answers);
  };
  const { changes } = account;
  const storedAt = history.balances.find((balance) => included.get(balance) === true)?.firstAt;
  const losses = changes.filter(({ before, after }) => isIn(before) === true && isIn(after) === false);
  const atEnd = heldAt(account, Infinity)
    .filter(({ values }) => values !== null)
    .map(isIn);
  const lasting = outcomeOf(atEnd, losses) ?? untraced;
  const isUnseen = unanimous([...included.values()]) === false;
  return {
    key,
    outcome: isConfirmed || storedAt !== undefined ? lasting : isUnseen ? 'unseen' : 'unknown',
    storedAt,
    losses,
    replacedBy: unanimous(history.balancesIn(losses.at(-1)?.after ?? null).map(({ author }) => author)),
  };
}

/** The error of a transfer that is half done confirms its debit. */
function isConfirmedOn(key: string, transfer: OperationRecord): boolean {
  const isDebited = key === transfer.key && failureOf(transfer.error ?? '').cause === 'half-done';
  return isDebited || (transfer.class === 'ok' && transfer.returned !== null);
}

/**
 * Whether every copy ends with the opening balance plus the confirmed transfers, which are then all kept.
 *
 * The balances also add up if two losses cancel out. Those transfers are then called kept, unless the sequence of
 * balances shows the loss.
 */
function addsUp(account: Account): boolean {
  const { key, knobs } = account.probe;
  if (account.writes.some(({ kind }) => kind !== 'transfer')) return false;
  const opening = Number(knobs['openingBalance'] ?? OPENING_BALANCE);
  const expected = account.writes
    .filter((transfer) => isConfirmedOn(key, transfer))
    .reduce((sum, transfer) => sum + (transfer.key === key ? -1 : 1) * Number(transfer.value), opening);
  const copies = heldAt(account, Infinity).flatMap(({ values }) => (values === null ? [] : [values]));
  return (
    copies.length > 0 && copies.every((values) => values.length <= 1 && (values[0] ?? opening) === expected)
  );
}

/** Whether a transfer has certainly not got as far as writing to an account. */
function isNotBegun(
  { probe, changes }: Account,
  transfer: OperationRecord,
  { route, hasOnlyRead, messages }: Progress,
): boolean {
  if (rulesOf(probe).needsEveryVote)
    return messages.length > 0 && messages.every(({ isStopped, isResent }) => isStopped && !isResent);
  if (probe.system.kinds.includes('transfer')) return false;
  // A write to the client's own copy needs no message.
  const hasOwnCopy = changes.some(({ node, after }) => node === transfer.node && after.values !== null);
  if (hasOnlyRead && !hasOwnCopy) return true;
  const isCredit = probe.key !== transfer.key;
  if (transfer.returned !== null) return isCredit && failureOf(transfer.error ?? '').cause !== 'half-done';
  const rule = route?.lastObstacle?.rule;
  return rule !== undefined && isReading(rule) && (isCredit || rule.key === undefined);
}

/** `atEnd`: for each copy, whether its last balance includes the half. Undefined if that proves nothing. */
function outcomeOf(
  atEnd: readonly (boolean | undefined)[],
  losses: readonly Change[],
): Half['outcome'] | undefined {
  if (unanimous(atEnd) === false && losses.length > 0) return 'lost';
  if (unanimous(atEnd) === true) return 'kept';
  return atEnd.includes(true) && atEnd.includes(false) ? 'partial' : undefined;
}
