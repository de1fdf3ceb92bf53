import { failInvariant } from '#shared/base/assert.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import type { Fate } from '../fates/model.ts';
import type { CutLayout } from '../network/cuts.ts';
import type { FaultSpan } from './choose.ts';
import type { Change, Holding } from './copy-history.ts';
import type { KeyProbe } from './key-probe.ts';
import type { Doubt, Half, Hop, JourneyStep, ReadVerdict, Sales, Stall } from './model.ts';
import type { Trace } from './route.ts';

/* What a replay has observed of one request, its key and the network. Times are virtual milliseconds. */

export type SentMessage = Omit<Hop, 'wave'> & {
  readonly at: number;
  /** When it is due. Missing for a message that is known only by its effect. */
  readonly arrivesAt?: number;
  /** It waited in a stalled stream until then, when it was resent or dropped. */
  readonly queuedUntil?: number;
  readonly isResent?: true;
  /** It asks for a key's value. */
  readonly isRead?: true;
  /** Its link was up, but its stream was stalled. */
  readonly stall?: Stall;
};

/** The network from `at` on. */
export type NetworkState = Pick<JourneyStep, 'at' | 'links' | 'isCut'> & {
  readonly cuts: CutLayout;
  readonly isolated: readonly NodeId[];
  readonly down: readonly NodeId[];
  /** The clocks that are wrong at `at`. `gain`: the milliseconds by which one drifts in each millisecond. */
  readonly clocks: readonly { readonly node: NodeId; readonly offsetMs: number; readonly gain: number }[];
};

/** What an account's copies prove about a transfer's debit or credit. */
export type HalfTrail = Half & {
  /** When a copy first had it, in virtual milliseconds. */
  readonly storedAt: number | undefined;
  /** The changes by which copies went from a balance with it to one without. */
  readonly losses: readonly Change[];
  /** The transfer that wrote the balance to which it gave way last, if that is certain. */
  readonly replacedBy: OperationRecord | undefined;
};

/** For each of a copy's values, the request that wrote it. Undefined where that is not certain. */
export type WritersIn = (holding: Holding) => readonly (OperationRecord | undefined)[];

export type Observations = {
  readonly own: OperationRecord;
  readonly rival: OperationRecord | null;
  /** All writes to the key, transfers to it included. */
  readonly writes: readonly OperationRecord[];
  /** Null for a read. */
  readonly fate: Fate | null;
  /** What `fatesOf` says of any request. */
  readonly fateOf: (request: OperationRecord) => Fate | null;
  readonly doubts: readonly Doubt[];
  readonly sales: Sales | null;
  /** What the checker says of a read. */
  readonly verdict: ReadVerdict;
  readonly probe: KeyProbe;
  readonly changes: readonly Change[];
  readonly writersIn: WritersIn;
  readonly trace: Trace;
  readonly networks: readonly NetworkState[];
  /** By request ID. */
  readonly messages: ReadonlyMap<string, readonly SentMessage[]>;
  readonly end: number;
  /** A transfer's debit and credit. Empty for other requests, and for a transfer that changed nothing. */
  readonly halves: readonly HalfTrail[];
  /** The key that a transfer goes to. */
  readonly destination: KeyObservations | null;
};

export type KeyObservations = Pick<Observations, 'probe' | 'writes' | 'changes' | 'writersIn'>;

/** The observations of each key that the request touches. */
export function observationsByKey(observed: Observations): Observations[] {
  const { destination } = observed;
  return destination === null ? [observed] : [observed, { ...observed, ...destination, destination: null }];
}

/** Whether the write meets others in a conflict, which the journey then follows until the copies have merged. */
export function isContested({ fate, sales }: Observations): boolean {
  return fate === 'lost' || fate === 'conflicting' || sales !== null;
}

export function networkAt({ networks }: Pick<Observations, 'networks'>, at: number): NetworkState {
  return (
    networks.findLast((one) => one.at <= at) ?? networks[0] ?? failInvariant('a replay notes its network')
  );
}

/** How far a node's clock is ahead at a time. */
export function clockOffsetAt(observed: Pick<Observations, 'networks'>, node: NodeId, at: number): number {
  const network = networkAt(observed, at);
  const { offsetMs = 0, gain = 0 } = network.clocks.find((clock) => clock.node === node) ?? {};
  return Math.round(offsetMs + gain * (at - network.at));
}

export function isFaulty({ links, isCut, down }: NetworkState): boolean {
  return isCut || links.length > 0 || down.length > 0;
}

/** Whether `after` has a fault that `before` lacks. */
export function isWorse(after: NetworkState, before: NetworkState): boolean {
  // The links leave out isolated nodes, so they can look worse only because an isolation has ended.
  const hasWorseLinks =
    severityOf(after) > severityOf(before) && after.isolated.length >= before.isolated.length;
  return (
    (after.isCut && !before.isCut) ||
    hasWorseLinks ||
    after.isolated.length > before.isolated.length ||
    after.down.length > before.down.length
  );
}

/** Counts the directions of the links that are faulty, and those that are cut once more. */
function severityOf({ links }: NetworkState): number {
  const states = links.flatMap(({ forward, backward }) => [forward.state, backward.state]);
  return states.filter((state) => state !== 'up').length + states.filter((state) => state === 'cut').length;
}

/** When the network next changes for better or worse. Infinity if it never does. */
export function nextChangeAfter(observed: Pick<Observations, 'networks'>, at: number): number {
  const change = networkChanges(observed).find(
    ({ before, after }) => after.at > at && (isWorse(after, before) || isWorse(before, after)),
  );
  return change?.after.at ?? Infinity;
}

export function networkChanges({
  networks,
}: Pick<Observations, 'networks'>): { readonly before: NetworkState; readonly after: NetworkState }[] {
  return networks.slice(1).flatMap((after, index) => {
    const before = networks[index];
    return before === undefined ? [] : { before, after };
  });
}

/** The time around a moment in which nothing was repaired, from the fault that was then the first in force. */
export function faultSpanAt(networks: readonly NetworkState[], at: number): FaultSpan {
  const changes = networkChanges({ networks });
  const began = changes.findLast(
    ({ before, after }) => after.at <= at && isFaulty(before) !== isFaulty(after),
  );
  const repair = changes.find(({ before, after }) => after.at > at && isWorse(before, after));
  return { from: began?.after.at ?? 0, until: repair?.after.at ?? Infinity };
}
