import * as v from 'valibot';
import { Name, Request } from '../sim/operation.ts';
import { Reference } from '../engine/reference.ts';
import { KnobValues, Stores } from '../engine/stores.ts';
import { DECISION_EVENTS } from './decisions.ts';
import { Count, Deep, GONE, PersonName, Token, type Contract, type Limit } from './event.ts';
import type { FlatInputs } from './frame.ts';
import { QUESTION_EVENT } from './question.ts';
import { Recorded, Reply } from './refusals.ts';
import { ACTIVITY_EVENT } from './slides.ts';
import type { PackedSeat } from '../engine/door.ts';

const STUDENT: Limit = { perSecond: 10, burst: 30 };

/** News of the class, as a student is told them. */
const ClassNews = v.strictObject({
  name: v.string(),
  group: v.nullable(Name),
  held: v.boolean(),
  pacePerMille: Count,
  ended: v.boolean(),
});

/** Events of students' pages. */
export const STUDENT_EVENTS = {
  client: {
    join: {
      roles: ['student'],
      schema: v.strictObject({ ref: Reference, name: v.nullable(PersonName) }),
      reply: Reply({ token: Token, node: Name, name: v.string() }),
      limit: { perSecond: 1, burst: 5 },
      text: 'Takes a seat: the node of a bot. The answer has the token that keeps the seat; after a lost one, ask again with the same reference and get the same seat.',
    },
    confirm: {
      roles: ['student'],
      schema: v.strictObject({}),
      reply: Reply({}),
      limit: { perSecond: 1, burst: 5 },
      text: 'Says that the token is stored. Until then the seat of a browser that is lost is kept for half a minute only.',
    },
    operate: {
      roles: ['student'],
      schema: v.strictObject({ ref: Reference, request: Request }),
      reply: Recorded,
      limit: STUDENT,
      text: "Asks an operation at one's own node. Before the answer comes an `operation` with its id; its outcome comes with the node's inputs. `seq` is always 0: how much the whole class asks is not a student's to know.",
    },
    ...DECISION_EVENTS.client,
    answer: {
      roles: ['student'],
      schema: v.strictObject({ question: Count, choice: Count }),
      reply: Reply({}),
      limit: { perSecond: 2, burst: 10 },
      text: 'Answers the question of that number, by the place of the choice from 0. The last answer counts.',
    },
    rename: {
      roles: ['student'],
      schema: v.strictObject({ name: PersonName }),
      reply: Reply({ name: v.string() }),
      limit: { perSecond: 1, burst: 5 },
      text: "Changes the student's own name.",
    },
    leave: {
      roles: ['student'],
      schema: v.strictObject({}),
      reply: Reply({}),
      limit: { perSecond: 1, burst: 5 },
      text: "Gives up the student's seat for good. A bot takes it.",
    },
    digest: {
      roles: ['student'],
      schema: v.strictObject({ inputs: Count, digest: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/)) }),
      reply: Reply({ agrees: v.boolean() }),
      limit: STUDENT,
      text: "Reports the digest of the node as this browser computed it, after a frame that asked for it. If the server's digest differs, it sends the seat anew.",
    },
  },
  server: {
    engine: {
      roles: ['student'],
      schema: v.strictObject({ engine: Count }),
      text: 'The engine that runs the `seat` which follows, as the header of a recording names it. A page that has another one loads it.',
    },
    seat: {
      roles: ['student'],
      schema: v.strictObject({
        /** Names this life of the server: input counts of another life mean nothing here. */
        run: v.string(),
        system: v.string(),
        knobs: KnobValues,
        stores: v.optional(Stores),
        workload: v.string(),
        nodes: v.array(Name),
        spares: v.optional(v.array(Name)),
        mirror: Deep<PackedSeat>(),
        class: ClassNews,
      }),
      text: "The student's own node, whole: replaces whatever the browser had.",
    },
    frame: {
      roles: ['student'],
      schema: v.strictObject({
        run: v.string(),
        /** Virtual time that this frame completes. */
        now: Count,
        /** How many inputs the node had taken before these. A gap: connect again. */
        before: Count,
        inputs: Deep<FlatInputs>(),
        /** Asks for a `digest` after these inputs. */
        report: v.boolean(),
      }),
      text: "Inputs of the student's own node since the last frame, flat (see below).",
    },
    operation: {
      roles: ['student'],
      schema: v.strictObject({ ref: Reference, id: v.string() }),
      text: "Names the operation of the student's node that an `operate` became. A paused node takes it when it goes on.",
    },
    moment: {
      roles: ['student'],
      schema: v.strictObject({ at: v.nullable(Count), mirror: v.nullable(Deep<PackedSeat>()) }),
      text: "The moment of the past that the instructor shows: the student's own node as it was then, and nothing else. Null: the present.",
    },
    part: {
      roles: ['student'],
      schema: v.strictObject({
        /** The number of the act, and of the student's cluster in it, from 1. */
        act: Count,
        cluster: Count,
        clusters: Count,
        /** Other students at the same node. */
        sharing: Count,
      }),
      text: "The student's place in what the classroom plays. That of a new act comes before its `seat`.",
    },
    question: QUESTION_EVENT,
    card: {
      roles: ['student'],
      schema: v.strictObject({ request: v.nullable(Request) }),
      text: 'What the lesson wants this student to ask now, as an `operate` of just this request; null: nothing any more.',
    },
    activity: ACTIVITY_EVENT,
    ...DECISION_EVENTS.server,
    class: { roles: ['student'], schema: ClassNews, text: 'The state of the class, whole.' },
    gone: GONE,
  },
} as const satisfies Contract;
