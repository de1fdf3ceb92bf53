import type { OperationRequest, Options } from '#shared/sim/operation.ts';
import { mongodb } from '#shared/systems/mongodb/mongodb.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import { COMMON_FAULTS, MEMBER_FAULTS } from '../../support/fuzz-faults.ts';
import type { FuzzSubject } from '../../support/fuzz.ts';
import { MongoInvariants } from './mongodb-invariants.ts';

/** MongoDB under faults. Elections are faster than the default, so that a short run has several. */
export function mongoFuzz(onAnomaly: (what: string) => void = () => undefined): FuzzSubject {
  return {
    protocol: mongodb.protocol,
    driver: mongodb.driver,
    knobs: resolveKnobs(mongodb, { electionTimeoutMillis: 2000, serverSelectionTimeoutMS: 5000 }, 3),
    sizes: [3, 3, 5],
    faults: COMMON_FAULTS,
    faultsFor: 15_000,
    recoveryFor: 15_000,
    answersWithin: 2000,
    operation: randomOperation,
    probe: (node) => ({ kind: 'write', key: 'probe', value: `by ${node}` }),
    invariants: () => new MongoInvariants(onAnomaly),
  };
}

/** With membership changes. */
export function mongoMembersFuzz(): FuzzSubject {
  return { ...mongoFuzz(), sizes: [4, 5, 6], spares: 2, faults: MEMBER_FAULTS, faultsFor: 25_000 };
}

/** w: 1 writes, isolated primaries and no catch-up, so that acknowledged writes are lost. */
export function mongoWOneFuzz(onAnomaly: (what: string) => void): FuzzSubject {
  return {
    ...mongoFuzz(onAnomaly),
    knobs: { ...mongoFuzz().knobs, catchUpTimeoutMillis: 0 },
    faults: ['isolate the leader', 'isolate the leader', 'heal'],
    sizes: [3],
    operation: (random, count) =>
      random % 3 === 0
        ? { kind: 'read', key: `k${random % 2}` }
        : { kind: 'write', key: `k${random % 2}`, value: `v${count}`, options: { w: 1 } },
  };
}

/**
 * Majority writes and nearest reads, each client in its own causally consistent session (none if `session` is
 * null). Nodes do not crash, so that the sessions last.
 */
export function mongoCausalFuzz(session: 'causal' | null = 'causal'): FuzzSubject {
  const inSession: Options = session === null ? {} : { session };
  return {
    ...mongoFuzz(),
    faults: [
      'cut',
      'cut a link',
      'cut one way',
      'isolate',
      'heal',
      'heal',
      'loss',
      'jitter',
      'pause',
      'resume',
    ],
    operation: (random, count) => {
      const key = `k${random % 2}`;
      if ((random >>> 4) % 3 === 0) {
        return { kind: 'write', key, value: `v${count}`, options: { w: 'majority', ...inSession } };
      }
      const near = { readConcern: 'majority', readPreference: 'nearest', maxTimeMS: 2000 };
      return { kind: 'read', key, options: { ...near, ...inSession } };
    },
  };
}

/** A set with an arbiter: two copies, three votes. */
export function mongoArbiterFuzz(): FuzzSubject {
  return {
    ...mongoFuzz(),
    knobs: resolveKnobs(
      mongodb,
      { electionTimeoutMillis: 2000, serverSelectionTimeoutMS: 5000, arbiters: 1 },
      3,
    ),
    sizes: [3],
  };
}

function randomOperation(random: number, count: number): OperationRequest {
  const key = `k${random % 3}`;
  const value = `v${count}`;
  switch ((random >>> 4) % 14) {
    case 0:
      return { kind: 'read', key };
    case 1:
      return { kind: 'read', key, options: { readConcern: 'majority' } };
    case 2:
      return { kind: 'read', key, options: { readPreference: 'secondaryPreferred' } };
    case 3:
      return { kind: 'read', key, options: { readConcern: 'linearizable', maxTimeMS: 3000 } };
    case 4:
      return { kind: 'delete', key };
    case 5:
      return { kind: 'add', key: 'cart', value };
    case 6:
      return { kind: 'remove', key: 'cart', value: `v${count - 10}` };
    case 7:
    case 8:
      return { kind: 'increment', key: 'counter', options: { w: 'majority' } };
    case 9:
      return { kind: 'write', key, value, options: { w: 2, wtimeout: 1000 } };
    case 10:
    case 11:
      return { kind: 'write', key, value, options: { w: 1 } };
    default:
      return { kind: 'write', key, value, options: { w: 'majority' } };
  }
}
