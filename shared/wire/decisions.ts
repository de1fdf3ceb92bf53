import * as v from 'valibot';
import { RequestId } from '#shared/engine/request-id.ts';
import { DecisionId } from '#shared/sim/decision.ts';
import { Name } from '#shared/sim/operation.ts';
import type { OwnRound, Turn } from '#shared/teaching/decisions/decision-view.ts';
import { Count, uncheckedSchema, type Contract } from './event.ts';
import { Reply } from './refusals.ts';

/** Students' events in a cluster whose decisions are made by hand. */
export const DECISION_EVENTS = {
  client: {
    /** Makes the open decision of the student's node. Refused if it is over, already made, or has no such option. */
    decide: {
      roles: ['student'],
      schema: v.strictObject({ ref: RequestId, decision: DecisionId, option: Name }),
      reply: Reply({}),
      limit: { perSecond: 5, burst: 15 },
    },
    /** Lets the student decide again, after they missed two decisions in a row and the rule took over. */
    rejoin: {
      roles: ['student'],
      schema: v.strictObject({}),
      reply: Reply({}),
      limit: { perSecond: 1, burst: 5 },
    },
  },
  server: {
    /**
     * The open decision of the student's node, whole whenever it changes. Sent only in acts with decisions by hand. The
     * type is in `shared/teaching/decisions/decision-view.ts`.
     */
    turn: {
      roles: ['student'],
      schema: v.strictObject({ act: Count, turn: uncheckedSchema<Turn>() }),
    },
    /** The decisions of the student's node and what came of them, for each round that the lesson has debriefed. */
    moves: {
      roles: ['student'],
      schema: v.strictObject({ rounds: uncheckedSchema<readonly OwnRound[]>() }),
    },
  },
} as const satisfies Contract;
