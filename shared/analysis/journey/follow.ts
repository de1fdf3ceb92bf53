import { failInvariant } from '#shared/base/assert.ts';
import { groupBy } from '#shared/base/group-by.ts';
import { lookUp, type Table } from '#shared/base/table.ts';
import { isWrite, type OperationRecord } from '#shared/sim/operation.ts';
import { recordingOf, type RecordedRound } from '../control/script.ts';
import { fatesOf } from '../fates/fates.ts';
import type { Fate } from '../fates/model.ts';
import { areCutIn } from '../network/cuts.ts';
import { groupsByNode, isConfirmedWrite, rivalOf } from './choose.ts';
import { doubtsOf } from './doubts.ts';
import { drawJourney, layoutOf } from './draw.ts';
import { fateByVersion } from './ending.ts';
import { KeyProbe } from './key-probe.ts';
import type { Journey } from './model.ts';
import { faultSpanAt, networkAt, type KeyObservations, type Observations } from './observations.ts';
import { keysOf, RoundObserver } from './observe-round.ts';
import { planSteps } from './plan-steps.ts';
import { judgeReads, type JudgedRead } from './read-verdicts.ts';
import { salesOf } from './sales.ts';
import { hasOnlyRead } from './sent-messages.ts';
import { followHalf } from './transfer-halves.ts';
import { writersOf } from './writers.ts';

export type RequestToFollow = Pick<OperationRecord, 'id' | 'key' | 'to'>;

/** Returns the journeys by request ID. It leaves out a request that its replay does not have, or did not watch. */
export type JourneyFinder = (requests: readonly RequestToFollow[]) => Table<Journey>;

const NOT_A_READ: JudgedRead = { verdict: 'unchecked', missed: undefined };

/**
 * The journeys of some of a round's requests, by ID, from one replay. Throws if the recording cannot be read.
 *
 * `RequestTracer` attributes messages to requests, and `CopyHistory` records each change of the key's copies.
 * `planSteps` then picks at most seven steps, `REMARKS` fills their optional fields, and `drawJourney` lists their
 * nodes, copies and messages. These are the limits of that inference:
 *
 * - A copy is looked at every 5 ms of virtual time, and every 50 ms from 40 nodes on. A write that is overwritten
 *   between two looks is never drawn.
 * - Where several transfers fit the balances, or an account has more than 300, a journey may say only that a transfer
 *   took effect, and the reveal may blame another one. Two lost transfers that cancel out may be called kept.
 * - Under heavy load the engine does not note each write's side of a partition, so the fate of a single sale can be
 *   wrong. `sales` rests on the confirmations and the winning count instead.
 */
export function followRequests(
  round: RecordedRound & { readonly requests: readonly RequestToFollow[] },
): Table<Journey> {
  const recording = recordingOf(round) ?? failInvariant('a round’s recording can be read');
  const whole = { recording, from: round.from, now: round.until.now };
  const observer = new RoundObserver(whole, new Set(round.requests.flatMap(keysOf)));
  observer.finish(whole);
  return journeysIn(observer)(round.requests);
}

/** `observer` has finished its round. */
export function journeysIn(observer: RoundObserver): JourneyFinder {
  const { simulation, since, copies, tracer, networks, log } = observer;
  const { world } = simulation;
  const fates = fatesOf(simulation);
  const fateOf = ({ id }: OperationRecord): Fate | null => fates.get(id)?.fate ?? null;
  const { trace } = tracer;
  const operations = new Map(world.operations.map((one) => [one.id, one]));
  const layout = layoutOf(simulation);
  const groupOf = groupsByNode(world);
  const requestsOn = indexByKey(world.operations);
  const observe = oncePerKey((key): KeyObservations => {
    const found = {
      probe: new KeyProbe(simulation, key),
      writes: requestsOn(key).filter(isWrite),
      changes: copies.changesOf(key),
    };
    return { ...found, writersIn: writersOf(found) };
  });
  const judgeOf = oncePerKey((key) => judgeReads(simulation, requestsOn(key)));
  return (requests) => {
    const journeys: Table<Journey> = {};
    for (const { id } of requests) {
      const own = operations.get(id);
      if (own === undefined || !keysOf(own).every((key) => observer.keys.has(key))) continue;
      const { key, to = key } = own;
      const { verdict, missed } = isWrite(own) ? NOT_A_READ : judgeOf(key)(own);
      const destination = to === key ? null : observe(to);
      const judged = fateOf(own);
      const isTransfer = own.kind === 'transfer' && destination !== null && judged !== 'not-applied';
      const messages = log.messages.get(id) ?? [];
      const progress = {
        messages,
        route: lookUp(trace.routes, id),
        hasOnlyRead: own.returned === null && hasOnlyRead(own, messages),
      };
      const halves = isTransfer
        ? [observe(key), destination].map((one) => followHalf(one, own, progress))
        : [];
      const lost = halves.filter(({ outcome }) => outcome === 'lost');
      const fate = isTransfer ? transferFate(own, judged, lost.length > 0) : judged;
      const fault = faultSpanAt(networks, own.invoked);
      const related = destination === null ? requestsOn(key) : world.operations;
      const rival =
        lost.find(({ replacedBy }) => (replacedBy?.invoked ?? -1) >= since)?.replacedBy ??
        (lost.length > 0 || fate !== judged
          ? null
          : rivalOf(own, {
              requests: related,
              groupOf,
              fates,
              since,
              fault,
              isCutOff: (node) => areCutIn(networkAt({ networks }, own.invoked).cuts, own.node, node),
              takeovers: trace.takeovers,
              missed,
            }));
      const seen: Observations = {
        ...observe(key),
        destination,
        halves,
        own,
        rival,
        fate,
        fateOf,
        doubts: [],
        sales: salesOf(own, observe(key).writes, { groupOf, fates, networks }),
        verdict,
        trace,
        networks,
        messages: log.messages,
        end: simulation.now,
      };
      const observations = { ...seen, fate: fateByVersion(seen), doubts: doubtsOf(seen) };
      journeys[id] = drawJourney(layout, observations, planSteps(observations));
    }
    return journeys;
  };
}

/** The round's totals show that some transfer is lost, but only its own balances show which. */
function transferFate(transfer: OperationRecord, judged: Fate | null, hasLostHalf: boolean): Fate | null {
  if (hasLostHalf && isConfirmedWrite(transfer)) return 'lost';
  return judged === 'lost' ? 'unknown' : judged;
}

/** Returns a key's requests in their order. */
function indexByKey(operations: readonly OperationRecord[]): (key: string) => OperationRecord[] {
  const uses = operations.flatMap((request) => keysOf(request).map((key) => ({ key, request })));
  const byKey = groupBy(uses, ({ key }) => key);
  return (key) => byKey.get(key)?.map(({ request }) => request) ?? [];
}

function oncePerKey<T>(compute: (key: string) => T): (key: string) => T {
  const known = new Map<string, T>();
  return (key) => {
    const value = known.get(key) ?? compute(key);
    known.set(key, value);
    return value;
  };
}
