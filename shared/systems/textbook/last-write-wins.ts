import { lastWriteWinsStore } from './meetings.ts';
import { availableSystem } from './available.ts';
import type { RunnableSystem } from '../system.ts';

/** The twenty-line AP store from introductions to the CAP theorem. Its conflict rules are in meetings.ts. */
export const lastWriteWins: RunnableSystem = {
  ...availableSystem,
  id: 'last-write-wins',
  family: 'textbook',
  title: 'Textbook: last write wins',
  summary:
    'The textbook AP store: every node accepts writes, and the later timestamp wins. Nothing is merged, so a cart silently loses one side’s items and a counter loses likes. A clock that is ahead beats later writes.',
  protocol: lastWriteWinsStore,
  knobs: [
    ...availableSystem.knobs,
    {
      name: 'clock',
      text: 'wall: the writing node’s clock. hybrid: always later than any timestamp that node has seen, so a fast clock beats only writes that had not seen it.',
      source: 'the textbook code: time.time(); hybrid clocks: Kulkarni et al. 2014',
      kind: 'choice',
      default: 'wall',
      choices: ['wall', 'hybrid'],
    },
  ],
};
