import { failureOf } from '../../describe/failure.ts';
import type { OperationRecord } from '../../sim/operation.ts';
import { isReading } from '../rules/model.ts';
import { rulesOf } from '../rules/system-rules.ts';
import { balanceHistoryOf, unanimous, type Account, type Balance } from './balance-history.ts';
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
  const isDebited = key === transfer.key && failureOf(transfer.error ?? '').cause === 'half-done';
  const isConfirmed = (transfer.class === 'ok' && transfer.returned !== null) || isDebited;
  if (!isConfirmed && isNotBegun(account, transfer, progress)) return { key, outcome: 'unseen', ...NO_TRAIL };
  const history = balanceHistoryOf(account);
  if (history === null) return { key, outcome: isConfirmed ? 'stored' : 'unknown', ...NO_TRAIL };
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
  const latest = new Map(changes.map(({ node, after }) => [node, after]));
  const atEnd = [...latest.values()].filter(({ values }) => values !== null).map(isIn);
  const isUnseen = unanimous([...included.values()]) === false;
  return {
    key,
    outcome:
      isConfirmed || storedAt !== undefined ? outcomeOf(atEnd, losses) : isUnseen ? 'unseen' : 'unknown',
    storedAt,
    losses,
    replacedBy: unanimous(history.balancesIn(losses.at(-1)?.after ?? null).map(({ author }) => author)),
  };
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

/** `atEnd`: for each copy, whether its last balance includes the half. */
function outcomeOf(atEnd: readonly (boolean | undefined)[], losses: readonly Change[]): Half['outcome'] {
  if (unanimous(atEnd) === false && losses.length > 0) return 'lost';
  if (unanimous(atEnd) === true) return 'kept';
  return atEnd.includes(true) && atEnd.includes(false) ? 'partial' : 'stored';
}
