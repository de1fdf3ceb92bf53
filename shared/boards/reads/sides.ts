import type { NetworkAccount } from '#shared/analysis/network/account.ts';
import { groupServiceOf, type GroupService } from '#shared/analysis/network/recovery.ts';
import { senderGroupFinder, type Regrouping } from '#shared/analysis/regroupings.ts';
import { errorKindOf } from '#shared/describe/outcome.ts';
import type { World } from '#shared/engine/api.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { BID_STEP, choiceOf, currentPrice, priceAt } from './auction.ts';
import type { Choice } from './model.ts';
import { judgeOf, median, outcomeOf, type Judgement } from './results.ts';

/** What became of one group's reads of one kind. Every read counts once. */
export type ReadCounts = {
  readonly answers: number;
  /** Prices that were out of date for longer than a bid takes to reach every copy. */
  readonly oldPrices: number;
  readonly refused: number;
  readonly unanswered: number;
  readonly waiting: number;
  /** Of the reads that have ended, with an answer or an error. Null without any. */
  readonly medianMs: number | null;
};

/** One group: its copy of the price, and what its readers were told. */
export type ReadsSide = {
  readonly name: string;
  /** Null if no bid has reached it, or none of its nodes is running. */
  readonly price: number | null;
  readonly bidsBehind: number;
  readonly lacksMajority: boolean;
  readonly service: GroupService;
  readonly reads: Readonly<Record<Choice, ReadCounts>>;
};

/** Every read is unanswered for an instant, which would make its count flicker. Virtual milliseconds. */
const WAITING_MIN_MS = 1000;

/** One for each group. `since`: the virtual time from which reads count. */
export function readsSidesOf(
  world: World,
  { groups }: NetworkAccount,
  since: number,
  regroupings?: readonly Regrouping[],
): ReadsSide[] {
  const { operations, now } = world;
  const truth = currentPrice(world);
  const judge = judgeOf(operations, now);
  const recent = operations.filter(({ invoked }) => invoked >= since);
  const senderGroupOf = senderGroupFinder(groups, regroupings);
  return groups.map((group) => {
    const { name, nodes, down, obstacle } = group;
    const own = recent.filter((read) => senderGroupOf(read) === name);
    const count = (choice: Choice): ReadCounts =>
      countReads(
        own.filter((read) => choiceOf(read) === choice),
        judge,
        now,
      );
    const failed = own.filter(
      (read) => choiceOf(read) === 'majority' && read.returned !== null && read.class !== 'ok',
    );
    const witness = nodes.find((node) => !down.includes(node));
    const price = witness === undefined ? null : priceAt(world, witness);
    return {
      name,
      price,
      bidsBehind: price === null || truth === null ? 0 : Math.max(0, Math.round((truth - price) / BID_STEP)),
      lacksMajority: obstacle === 'no-majority',
      service: groupServiceOf(world, group, failed),
      reads: { own: count('own'), majority: count('majority') },
    };
  });
}

function countReads(
  reads: readonly OperationRecord[],
  judge: (read: OperationRecord) => Judgement,
  now: number,
): ReadCounts {
  const endedReads = reads.filter(({ returned }) => returned !== null);
  const ended = endedReads.map(judge);
  const oldPrices = ended.filter((judgement) => outcomeOf(judgement) === 'stale').length;
  const errors = endedReads.filter((read) => read.class !== 'ok').map(errorKindOf);
  const refused = errors.filter((kind) => kind === 'refused').length;
  return {
    answers: ended.length - oldPrices - errors.length,
    oldPrices,
    refused,
    unanswered: errors.length - refused,
    waiting: reads.filter(({ invoked, returned }) => returned === null && now - invoked >= WAITING_MIN_MS)
      .length,
    medianMs: ended.length === 0 ? null : median(ended.map(({ waitMs }) => waitMs)),
  };
}
