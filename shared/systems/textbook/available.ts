import { availableDriver } from './available-driver.ts';
import type { RunnableSystem } from '../system.ts';

/** The common part of the stores in which every node says yes by itself. */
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
  refuseKnobs: () => null,
  judge: (members) =>
    members.length === 0
      ? { state: 'down', leader: null, text: 'No node is running here.' }
      : { state: 'serving', leader: null, text: 'Every node accepts reads and writes on its own.' },
};
