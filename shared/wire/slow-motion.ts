import * as v from 'valibot';
import { STEPS_MAX, type Journey } from '#shared/analysis/journey/model.ts';
import type { Table } from '#shared/base/table.ts';
import { Name, type OperationRecord } from '#shared/sim/operation.ts';
import { RecordingId } from './act-result.ts';
import { Count, uncheckedSchema, type ClientEvent, type ServerEvent } from './event.ts';
import { Reply } from './refusals.ts';

/** The ID of an operation, such as `n4-2`. */
const OperationId = v.pipe(v.string(), v.maxLength(64));

/** How long a playing slow motion stays on a step, in real milliseconds. It is `usual` until a console sets the pace. */
export const STEP_MS = { usual: 5500, max: 60_000 } as const;

export const SLOW_MOTION_CUES = [
  /** After a reveal: plays one request on the wall. Without `request` or `key`, it is the most typical one. */
  v.strictObject({
    kind: v.literal('slow-motion'),
    cluster: v.optional(RecordingId),
    request: v.optional(OperationId),
    key: v.optional(Name),
  }),
  /** Goes to a step, counted from 0, and stays there, or with `isPlaying` plays on from there. Null returns to the result. */
  v.strictObject({
    kind: v.literal('slow-motion-step'),
    step: v.nullable(Count),
    isPlaying: v.optional(v.boolean()),
  }),
  /** Sets how long each step of the shown `request` lasts. A console sends it, because only a page knows the steps' words. */
  v.strictObject({
    kind: v.literal('slow-motion-pace'),
    request: OperationId,
    stepMs: v.pipe(v.array(v.pipe(Count, v.maxValue(STEP_MS.max))), v.maxLength(STEPS_MAX)),
  }),
] as const;
export type SlowMotionCue = v.InferOutput<(typeof SLOW_MOTION_CUES)[number]>;

/** When a round's requests were sent, in virtual milliseconds. */
export type RoundSpan = { readonly from: number; readonly until: number };

export type ShownJourney = {
  readonly journey: Journey;
  readonly step: number;
  /** It goes on to its next step by itself. */
  readonly isPlaying: boolean;
  /** How long each step lasts, once the cue `slow-motion-pace` has set that. Real milliseconds. */
  readonly stepMs?: readonly number[];
};

export type SlowMotionView = {
  /** By cluster. */
  readonly spans: Table<RoundSpan>;
  /** Some request came to harm, and the class has not watched one yet. */
  readonly isSuggested: boolean;
  readonly shown: ShownJourney | null;
};

/**
 * Null unless a round with requests has been revealed. `shown` is the journey that the cue `slow-motion` has put on the
 * wall. It changes no phase, and ends when the class moves on.
 */
export const SLOW_MOTION_EVENT = {
  roles: ['instructor', 'screen'],
  schema: v.strictObject({ act: Count, slowMotion: v.nullable(uncheckedSchema<SlowMotionView>()) }),
} as const satisfies ServerEvent;

const JourneyRequest = v.strictObject({ request: v.optional(OperationId) });
export type JourneyRequest = v.InferOutput<typeof JourneyRequest>;

/**
 * After a reveal: the journey of one of the student's own requests, by default the most telling one. `requests` lists
 * them, whichever node sent them. Changes nothing. In each of a journey's `steps`, `isCut` says whether any partition
 * is in force. `isolated` names the first node that is cut off from all others, unless it is the only node of its
 * group. `links` lists the unhealthy links between groups, without counting such isolated nodes.
 */
export const JOURNEY_REQUEST = {
  roles: ['student'],
  schema: JourneyRequest,
  reply: Reply({
    journey: uncheckedSchema<Journey>(),
    requests: uncheckedSchema<readonly OperationRecord[]>(),
  }),
  limit: { perSecond: 1, burst: 8 },
} as const satisfies ClientEvent;
