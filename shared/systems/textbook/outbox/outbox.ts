import { outboxDriver } from './driver.ts';
import { outboxStore } from './replica.ts';
import { STORE_ERRORS } from '../../common/store-descriptions.ts';
import { availableSystem } from '../available.ts';
import type { RunnableSystem } from '../../system.ts';

const SOURCE = 'Richardson, "Pattern: Transactional outbox", microservices.io';

/** The transactional outbox pattern, with deduplicating receivers. replica.ts is the server, driver.ts the client. */
export const outbox: RunnableSystem = {
  ...availableSystem,
  id: 'outbox',
  family: 'textbook',
  title: 'Textbook: transactional outbox',
  summary:
    'Every node accepts writes on its own and stores an event for the others in the same transaction. A relay resends the event until it is acknowledged, and its ID prevents duplicates, so likes and items from all sides add up. Overwritten values stay diverged, because nothing orders the events.',
  protocol: outboxStore,
  driver: outboxDriver,
  kinds: ['read', 'write', 'delete', 'add', 'remove', 'increment', 'append'],
  errors: [
    ...availableSystem.errors,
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
  ],
  knobs: [
    {
      kind: 'integer',
      name: 'retryMs',
      forScripts: true,
      text: 'How often the relay resends an unacknowledged event.',
      source: `${SOURCE}: gives no interval`,
      default: 1000,
      min: 10,
      max: 60_000,
      unit: 'ms',
    },
    {
      kind: 'boolean',
      name: 'outbox',
      text: 'The event is stored atomically with its change. Without this, it is sent once, and a partition or crash loses it.',
      source: SOURCE,
      default: true,
    },
    {
      kind: 'boolean',
      name: 'deduplicate',
      text: 'Receivers ignore duplicate events. Without this, an event whose acknowledgement was lost counts twice.',
      source: SOURCE,
      default: true,
    },
  ],
};
