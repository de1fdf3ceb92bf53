import { equal } from '../../base/json.ts';
import { type LwwRegister, mergeLww } from '../../data/crdt/lww-register.ts';
import { contextOfMv, mergeMv, type MvRegister, writeMv } from '../../data/crdt/mv-register.ts';
import { describeClock, type VectorClock } from '../../data/vector-clock.ts';
import type { Stored } from '../../sim/operation.ts';
import { nodeOfWriter, type MeetingRules } from './available-replica.ts';
import { availableStoreWithRelays } from './relays/protocol.ts';

const describeStamp = ({ at, writer }: LwwRegister<Stored>): string => `${at} by ${writer}`;

/**
 * Last write wins: the larger `time.time()` stays. The textbook's `max` leaves ties to the order of arrival; here
 * they go by the writer's name, or the copies would not agree.
 */
const lastWriteWins: MeetingRules<LwwRegister<Stored>> = {
  name: 'textbook last write wins',
  write: (held, value, writer, { now, isHybrid }) => {
    if (held === null) return { value, at: now, writer };
    // Kulkarni et al., "Logical Physical Clocks" (2014): a write is later than whatever its node has seen.
    const at = isHybrid ? Math.max(now, held.at + 1) : now;
    return mergeLww(held, { value, at, writer });
  },
  merge: mergeLww,
  valuesIn: ({ value }) => (value === null ? [] : [value]),
  versionsIn: (held) => [{ id: describeStamp(held), author: nodeOfWriter(held.writer) }],
  describe: describeStamp,
  pack: ({ value, at, writer }) => [value, at, writer],
  unpack: ([value, at, writer]) => ({ value, at, writer }) as LwwRegister<Stored>,
  timestampOf: ({ at }) => at,
  conflictIn: (before, arrived, after) => {
    if (equal(before, arrived) || arrived.writer === before.writer) return null;
    const lost = equal(after, before) ? arrived : before;
    return `of ${before.at} by ${before.writer} and ${arrived.at} by ${arrived.writer} the later time stays, the write of ${lost.writer} is gone`;
  },
};

/**
 * Vector clocks: writes that have not seen each other are kept side by side. The clock is the node's, not the
 * writer's: a write supersedes everything its node has received, seen by the writer or not.
 */
const vectorClocks: MeetingRules<MvRegister<Stored>> = {
  name: 'textbook vector clocks',
  write: (held, value, writer) => writeMv(held ?? [], value, writer),
  merge: mergeMv,
  valuesIn: (versions) => versions.map(({ value }) => value).filter((value) => value !== null),
  versionsIn: (versions) =>
    versions.filter(({ value }) => value !== null).map(({ clock }) => ({ id: describeClock(clock) })),
  describe: (versions) => versions.map(({ clock }) => describeClock(clock)).join(' | '),
  pack: (versions) => versions.map(({ value, clock }) => [value, clock]),
  unpack: (fields) =>
    (fields as readonly [Stored, VectorClock][]).map(([value, clock]) => ({ value, clock })),
  conflictIn: (before, _arrived, after) =>
    after.length > 1 && after.length > before.length
      ? `${after.length} writes have not seen each other (${describeClock(contextOfMv(after))}): all are kept`
      : null,
};

export const lastWriteWinsStore = availableStoreWithRelays(lastWriteWins);
export const vectorClockStore = availableStoreWithRelays(vectorClocks);
