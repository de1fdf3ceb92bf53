import * as v from 'valibot';
import type { OwnResult } from '#shared/challenges/class/round.ts';
import { Name, Request } from '#shared/sim/operation.ts';
import { RequestId } from '#shared/engine/request-id.ts';
import { KnobValues, Stores } from '#shared/engine/stores.ts';
import { DECISION_EVENTS } from './decisions.ts';
import {
  Count,
  uncheckedSchema,
  GONE,
  PersonName,
  StudentId,
  Token,
  type Contract,
  type Limit,
} from './event.ts';
import { Interlude } from './interlude.ts';
import { ShownPage } from './slide-pages.ts';
import type { FlatInputs } from './frame.ts';
import { OWN_ROUND_EVENTS } from './own-round.ts';
import { PAINTING_EVENTS } from './painting.ts';
import { PHRASES_EVENT, PREDICTION_EVENT, QUESTION_EVENT } from './question.ts';
import { ANSWER_CASE, CASE_EVENT, QUIZ_EVENT } from './quiz.ts';
import { Recorded, Reply } from './refusals.ts';
import { ACTIVITY_EVENT } from './slides.ts';
import { JOURNEY_REQUEST } from './slow-motion.ts';
import type { PackedSeat } from '#shared/engine/api.ts';
import { FATES_EVENT } from './fates.ts';
import { PROPOSAL_EVENTS } from './proposals.ts';

const STUDENT: Limit = { perSecond: 10, burst: 30 };

/** Whether somebody who joins has been in this class before. `ask`: they can be asked, if it matters. */
const Returning = v.union([v.boolean(), v.literal('ask')]);
export type Returning = v.InferOutput<typeof Returning>;

const StudentClassSummary = v.strictObject({
  name: v.string(),
  group: v.nullable(Name),
  held: v.boolean(),
  pacePerMille: Count,
  ended: v.boolean(),
});

/** Events of students' pages. */
export const STUDENT_EVENTS = {
  client: {
    /**
     * Takes a seat, replacing a bot at its node. The reply contains the seat's token. If the reply is lost, retry with
     * the same reference to get the same seat. The optional `studentId` appears only in the instructor's gradebook;
     * without one, a name that is an email address is used. After `id-wanted`, it is required, and an empty text says
     * that the student has none. `returning` decides whether this is an earlier student.
     */
    join: {
      roles: ['student'],
      schema: v.strictObject({
        ref: RequestId,
        name: v.nullable(PersonName),
        studentId: v.optional(StudentId),
        returning: v.optional(Returning),
      }),
      reply: Reply({ token: Token, node: Name, name: v.string() }),
      limit: { perSecond: 1, burst: 5 },
    },
    /** Confirms that the token is stored. Until then, a disconnected browser keeps its seat for only 30 seconds. */
    confirm: {
      roles: ['student'],
      schema: v.strictObject({}),
      reply: Reply({}),
      limit: { perSecond: 1, burst: 5 },
    },
    /**
     * Sends a request to the student's own node. An `operation` event with its id precedes the reply; the outcome
     * arrives with the node's inputs. `seq` is always 0, so that students cannot see how many requests the class sends.
     */
    operate: {
      roles: ['student'],
      schema: v.strictObject({ ref: RequestId, request: Request }),
      reply: Recorded,
      limit: STUDENT,
    },
    ...DECISION_EVENTS.client,
    ...PROPOSAL_EVENTS.client,
    ...PAINTING_EVENTS.client,
    ...OWN_ROUND_EVENTS.client,
    journey: JOURNEY_REQUEST,
    /** Answers the question with that number, by the zero-based index of the choice. The last answer counts. */
    answer: {
      roles: ['student'],
      schema: v.strictObject({ question: Count, choice: Count }),
      reply: Reply({}),
      limit: { perSecond: 2, burst: 10 },
    },
    'answer-case': ANSWER_CASE,
    /** Changes the student's own name, unless the instructor has fixed it. */
    rename: {
      roles: ['student'],
      schema: v.strictObject({ name: PersonName }),
      reply: Reply({ name: v.string() }),
      limit: { perSecond: 1, burst: 5 },
    },
    /** Returns the student's own student ID, after changing it if `studentId` is given. An empty text means no ID. */
    identify: {
      roles: ['student'],
      schema: v.strictObject({ studentId: v.optional(StudentId) }),
      reply: Reply({ studentId: v.string() }),
      limit: { perSecond: 1, burst: 5 },
    },
    /**
     * Gives up the student's seat permanently. A bot takes over. The name, student ID and marks of this seat are
     * erased, unless `keepMarks` is true.
     */
    leave: {
      roles: ['student'],
      schema: v.strictObject({ keepMarks: v.optional(v.boolean()) }),
      reply: Reply({}),
      limit: { perSecond: 1, burst: 5 },
    },
    /**
     * Reports the node's digest as computed by this browser, after a frame that requested it. If the server's digest
     * differs, it resends the seat.
     */
    digest: {
      roles: ['student'],
      schema: v.strictObject({ inputs: Count, digest: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/)) }),
      reply: Reply({ agrees: v.boolean() }),
      limit: STUDENT,
    },
  },
  server: {
    /**
     * The engine for the `seat` that follows, as named in a recording's header. A page with a different engine loads
     * this one.
     */
    engine: {
      roles: ['student'],
      schema: v.strictObject({ engine: Count }),
    },
    /** The full state of the student's own node. Replaces whatever the browser had. */
    seat: {
      roles: ['student'],
      schema: v.strictObject({
        /** Identifies this run of the server. Input counts from another run are invalid. */
        run: v.string(),
        system: v.string(),
        knobs: KnobValues,
        stores: v.optional(Stores),
        workload: v.string(),
        nodes: v.array(Name),
        spares: v.optional(v.array(Name)),
        mirror: uncheckedSchema<PackedSeat>(),
        class: StudentClassSummary,
      }),
    },
    /**
     * The inputs of the student's own node since the last frame, in the flat encoding (see below). If the connection's
     * query has `frames=compressed`, the payload is a string instead, which `frameDecompressor` in
     * `shared/wire/compressed-frames.ts` turns into this object's JSON.
     */
    frame: {
      roles: ['student'],
      schema: v.strictObject({
        run: v.string(),
        /** Virtual time that this frame completes. */
        now: Count,
        /** How many inputs the node received before these. On a gap, reconnect. */
        before: Count,
        inputs: uncheckedSchema<FlatInputs>(),
        /** Asks for a `digest` after these inputs. */
        report: v.boolean(),
      }),
    },
    /**
     * Identifies the operation that an `operate` started at the student's node. A paused node receives it when it
     * resumes.
     */
    operation: {
      roles: ['student'],
      schema: v.strictObject({ ref: RequestId, id: v.string() }),
    },
    /**
     * The past moment that the instructor is showing: only the student's own node, as it was then. Null returns to the
     * present.
     */
    moment: {
      roles: ['student'],
      schema: v.strictObject({ at: v.nullable(Count), mirror: v.nullable(uncheckedSchema<PackedSeat>()) }),
    },
    /** The student's place in the current act. For a new act, it is sent before `seat`. */
    part: {
      roles: ['student'],
      schema: v.strictObject({
        /** The number of the act, and of the student's cluster in it, from 1. */
        act: Count,
        cluster: Count,
        clusters: Count,
        /** Other students at the same node. */
        sharing: Count,
        /** The teacher has finished for today: see the cue `saved-notice`. */
        isFinishedForToday: v.optional(v.literal(true)),
        interlude: v.optional(Interlude),
        shownPage: v.optional(ShownPage),
        /** The question is a row of the plan, or takes the place of an interlude, so it belongs to no round. */
        isOutsideRound: v.optional(v.literal(true)),
      }),
    },
    question: QUESTION_EVENT,
    prediction: PREDICTION_EVENT,
    phrases: PHRASES_EVENT,
    quiz: QUIZ_EVENT,
    case: CASE_EVENT,
    activity: ACTIVITY_EVENT,
    ...DECISION_EVENTS.server,
    fates: FATES_EVENT,
    ...PROPOSAL_EVENTS.server,
    ...PAINTING_EVENTS.server,
    ...OWN_ROUND_EVENTS.server,
    /** Like `challenge-plot`, with only the student's own score. */
    challenge: {
      roles: ['student'],
      schema: v.strictObject({ result: v.nullable(uncheckedSchema<OwnResult>()) }),
    },
    /** Sent on connecting, if the class asks for student IDs and has none for this browser. */
    'id-wanted': { roles: ['student'], schema: v.strictObject({}) },
    /** The full state of the class. */
    class: { roles: ['student'], schema: StudentClassSummary },
    gone: GONE,
  },
} as const satisfies Contract;
