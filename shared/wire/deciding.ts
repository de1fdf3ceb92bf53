import * as v from 'valibot';
import { Name } from '#shared/sim/operation.ts';
import { Count, type ServerEvent } from './event.ts';
import { PersonId } from './watch.ts';

/** Seconds that a student has for a decision. Null: no limit, for a lesson's cards either. */
export const DecisionSeconds = v.nullable(
  v.pipe(v.number(), v.safeInteger(), v.minValue(5), v.maxValue(600)),
);

/** A student with extra time has this many times as long for each decision and card. */
export const EXTRA_TIME_FACTOR = 4;

export const DECISION_CUES = [
  /** Applies to open decisions and for the rest of the class. */
  v.strictObject({ kind: v.literal('decision-limit'), seconds: DecisionSeconds }),
  /** Makes the open decisions automatically, by the rule. */
  v.strictObject({ kind: v.literal('skip-decisions') }),
  /** Applies to an open decision and for the rest of the class. */
  v.strictObject({ kind: v.literal('extra-time'), person: PersonId, isGiven: v.boolean() }),
] as const;

const Students = v.array(v.strictObject({ name: v.string(), node: Name }));

/**
 * The time limit for decisions by hand, who has one open, and who has been replaced by the rule. Sent only in acts with
 * such decisions.
 */
export const DECIDING_EVENT = {
  roles: ['instructor'],
  schema: v.strictObject({
    act: Count,
    seconds: DecisionSeconds,
    waitingFor: Students,
    sittingOut: Students,
  }),
} as const satisfies ServerEvent;

/**
 * Every student who is present, and whether they have been given extra time. Sent only in lessons and in acts with
 * decisions by hand.
 */
export const EXTRA_TIME_EVENT = {
  roles: ['instructor'],
  schema: v.strictObject({
    students: v.array(v.strictObject({ person: PersonId, name: v.string(), isGiven: v.boolean() })),
  }),
} as const satisfies ServerEvent;
