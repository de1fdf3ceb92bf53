import type { OperationRequest } from '#shared/sim/operation.ts';
import { etcd } from '#shared/systems/etcd/etcd.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import { COMMON_FAULTS, MEMBER_FAULTS, type FaultKind } from '../../support/fuzz-faults.ts';
import type { FuzzSubject } from '../../support/fuzz.ts';
import { RaftInvariants } from './raft-invariants.ts';

/** etcd under faults. Elections are faster than the default, so that a short run has several. */
export const etcdFuzz: FuzzSubject = {
  protocol: etcd.protocol,
  driver: etcd.driver,
  knobs: resolveKnobs(etcd, { heartbeatMs: 100, electionMs: 500, deadlineMs: 7000 }, 3),
  sizes: [3, 3, 5],
  faults: COMMON_FAULTS,
  faultsFor: 15_000,
  // After 15 s of faults, the next reconnect may be another 15 s away.
  recoveryFor: 25_000,
  answersWithin: 2000,
  operation: randomOperation,
  probe: (node) => ({ kind: 'write', key: 'probe', value: `by ${node}` }),
  invariants: () => new RaftInvariants(),
};

/** Raft does not need its links to keep the order of messages. */
export const etcdDatagramFuzz: FuzzSubject = {
  ...etcdFuzz,
  protocol: { ...etcd.protocol, channel: 'datagram', streams: undefined },
};

/** Membership changes without the strict reconfiguration check, which would reject most of them. */
export const etcdMembersFuzz: FuzzSubject = {
  ...etcdFuzz,
  knobs: { ...etcdFuzz.knobs, strictReconfigCheck: false },
  sizes: [4, 5, 6],
  spares: 2,
  faults: MEMBER_FAULTS,
  faultsFor: 20_000,
};

/** Membership changes, and as many leadership transfers. */
export const etcdTransferFuzz: FuzzSubject = {
  ...etcdMembersFuzz,
  faults: [...MEMBER_FAULTS, ...Array<FaultKind>(6).fill('lead')],
};

function randomOperation(random: number, count: number): OperationRequest {
  const key = `k${random % 3}`;
  const value = `v${count}`;
  switch ((random >>> 4) % 10) {
    case 0:
    case 1:
      return { kind: 'read', key };
    case 2:
      return { kind: 'read', key, options: { consistency: 'serializable' } };
    case 3:
      return { kind: 'delete', key };
    case 4:
      return { kind: 'add', key: 'cart', value };
    case 5:
      return { kind: 'remove', key: 'cart', value: `v${count - 10}` };
    default:
      return { kind: 'write', key, value };
  }
}
