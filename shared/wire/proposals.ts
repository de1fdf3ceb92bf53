import * as v from 'valibot';
import { Items, Name } from '#shared/sim/operation.ts';
import { Count, type Contract } from './event.ts';
import { Reply } from './refusals.ts';

/** A student's part in a merge. */
export const PROPOSAL_EVENTS = {
  client: {
    /** Proposes the items, or the one value, that the merge with that number should keep. The last proposal counts. */
    propose: {
      roles: ['student'],
      schema: v.strictObject({ merge: Count, keep: Items }),
      reply: Reply({}),
      limit: { perSecond: 2, burst: 10 },
    },
  },
  server: {
    /**
     * The open merge and the student's own proposal. `stakes` has the IDs of their node's writes that the merge could
     * lose. The conflicting versions are not sent: students read them through their nodes.
     */
    merging: {
      roles: ['student'],
      schema: v.strictObject({
        act: Count,
        /** The student should leave a conflict for the class to merge. */
        isReserved: v.boolean(),
        open: v.nullable(
          v.strictObject({ number: Count, key: Name, mine: v.nullable(Items), stakes: v.array(v.string()) }),
        ),
      }),
    },
  },
} as const satisfies Contract;
