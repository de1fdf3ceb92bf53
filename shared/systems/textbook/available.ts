import { availableDriver } from './available-driver.ts';
import { hubKnobs, refuseHubKnobs } from '../common/hubs/knobs.ts';
import type { RunnableSystem, SideMember, SideStatus } from '../system.ts';

/**
 * The settings, operations and errors that the textbook AP (always available) stores have in common.
 * available-replica.ts is their server, and available-driver.ts their client.
 */
export const availableSystem: Pick<
  RunnableSystem,
  | 'label'
  | 'pacelc'
  | 'driver'
  | 'hasLeader'
  | 'knobs'
  | 'kinds'
  | 'options'
  | 'errors'
  | 'refuseKnobs'
  | 'judge'
> = {
  label: 'AP',
  pacelc: 'PA/EL: every node answers from its own copy.',
  driver: availableDriver,
  hasLeader: false,
  knobs: [
    {
      name: 'retryMs',
      forScripts: true,
      text: 'How often a node resends an unacknowledged change.',
      source: 'our choice: the textbook code retries failed batches but gives no interval',
      kind: 'integer',
      default: 1000,
      min: 10,
      max: 60_000,
      unit: 'ms',
    },
    ...hubKnobs({
      text: 'How many of the first nodes are relays. Each other node still accepts writes on its own, but replicates only with one relay. With 0, every node replicates with every other.',
      source: 'our choice, after mobile databases that sync through a few servers',
    }),
  ],
  kinds: ['read', 'write', 'delete', 'add', 'remove', 'increment'],
  options: [],
  errors: [
    { error: availableDriver.refused('n1'), when: 'The node is down.', class: 'fail' },
    {
      error: availableDriver.interrupted,
      when: 'The node crashed during the operation.',
      class: 'info',
    },
  ],
  refuseKnobs: refuseHubKnobs,
  judge,
};

/** A partition side with any running node (`members`) serves. A node with a `hub` replicates only via that relay. */
function judge(members: readonly SideMember[]): SideStatus {
  if (members.length === 0) return { state: 'down', leader: null, text: 'No node is running here.' };
  const text = members.every(({ view }) => view.hub !== undefined)
    ? 'Every node accepts reads and writes on its own, but there is no relay here to replicate them.'
    : 'Every node accepts reads and writes on its own.';
  return { state: 'serving', leader: null, text };
}
