import { LEASE_ERRORS, leaseDriver } from './driver.ts';
import { leaseService, rolesOf } from './replica.ts';
import { STORE_ERRORS } from '../../common/store-descriptions.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { SideMember, SideStatus, RunnableSystem } from '../../system.ts';

const SOURCE = 'Kleppmann, "How to do distributed locking", 2016';

/** A lease-based lock with optional fencing tokens. replica.ts has its two servers, and driver.ts the client. */
export const lease: RunnableSystem = {
  id: 'lease',
  family: 'textbook',
  title: 'Textbook: lease with fencing token',
  summary:
    'A lock expires by the lock service’s clock, so a paused holder may overlap with its successor. The resource rejects a token older than one it has seen. Without that check, the old holder overwrites its successor’s work.',
  label: 'CP',
  pacelc: 'PC/EC: one node manages the locks, and one the resource.',
  protocol: leaseService,
  driver: leaseDriver,
  hasLeader: false,
  knobs: [
    {
      kind: 'integer',
      name: 'leaseMs',
      text: 'How long a holder keeps its lock without renewing it.',
      source: `${SOURCE}: gives no duration; etcd grants leases in seconds`,
      default: 10_000,
      min: 100,
      max: 600_000,
      unit: 'ms',
    },
    {
      kind: 'boolean',
      name: 'checkTokens',
      text: 'The resource rejects a token older than one it has seen.',
      source: `${SOURCE}: "Making the lock safe with fencing"`,
      default: true,
    },
  ],
  kinds: ['read', 'write', 'delete', 'add', 'remove', 'cas', 'increment', 'append', 'lock', 'unlock'],
  options: [],
  errors: [
    {
      error: LEASE_ERRORS.stale(33, 34),
      when: 'The writer’s lease has expired, and its successor has used the resource.',
      class: 'fail',
    },
    { error: LEASE_ERRORS.notHeld, when: 'The client unlocked a lock that it does not hold.', class: 'fail' },
    {
      error: LEASE_ERRORS.noAnswer,
      when: 'The lock service or the resource did not respond. A read has had no effect.',
      class: 'info',
    },
    {
      error: STORE_ERRORS['wrong type'],
      when: 'The value has the wrong type, such as an increment of a set.',
      class: 'fail',
    },
    {
      error: STORE_ERRORS['not an integer'],
      when: 'An increment of a value that is not a whole number.',
      class: 'fail',
    },
    { error: leaseDriver.refused('n1'), when: 'The node is down.', class: 'fail' },
    { error: leaseDriver.interrupted, when: 'The node crashed before responding.', class: 'info' },
  ],
  refuseKnobs: () => null,
  judge,
};

/** Reports which of the two servers are on one side of a partition (`members`). */
function judge(members: readonly SideMember[], nodes: readonly NodeId[]): SideStatus {
  const { service, resource } = rolesOf(nodes);
  const has = (node: NodeId) => members.some((member) => member.node === node);
  if (has(service) && has(resource))
    return {
      state: 'serving',
      leader: service,
      text: 'The lock service and the resource are both reachable.',
    };
  if (has(resource))
    return { state: 'partly', leader: null, text: 'The resource is reachable, but the lock service is not.' };
  if (has(service))
    return {
      state: 'partly',
      leader: service,
      text: 'The lock service is reachable, but the resource is not.',
    };
  return { state: 'down', leader: null, text: 'Neither the lock service nor the resource is reachable.' };
}
