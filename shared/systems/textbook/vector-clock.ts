import { vectorClockStore } from './meetings.ts';
import { availableSystem } from './available.ts';
import type { RunnableSystem } from '../system.ts';

/** The AP store of last-write-wins.ts, with vector clocks instead of timestamps. Its rules are in meetings.ts. */
export const vectorClock: RunnableSystem = {
  ...availableSystem,
  id: 'vector-clock',
  family: 'textbook',
  title: 'Textbook: vector clocks',
  summary:
    'The textbook AP store with vector clocks: concurrent writes are kept as siblings. The clocks only detect a conflict; a client must resolve it with a write.',
  canMerge: true,
  protocol: vectorClockStore,
};
