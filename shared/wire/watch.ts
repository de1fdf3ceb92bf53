import * as v from 'valibot';
import type { Delta } from '#shared/base/delta.ts';
import { ClusterCommand } from '#shared/sim/command.ts';
import { Name } from '#shared/sim/operation.ts';
import { Entry, LossPolicy, Promised } from '#shared/engine/command.ts';
import { Header } from '#shared/engine/header.ts';
import { RequestId } from '#shared/engine/request-id.ts';
import { Count, uncheckedSchema, GONE, PersonName, Token, type Contract, type Limit } from './event.ts';
import { Recorded, Reply } from './refusals.ts';

/** Commands that an instructor may give. Only the server records seats, presence and the horizon. */
export const InstructorCommand = v.variant('kind', [
  ClusterCommand,
  v.strictObject({ kind: v.literal('hold'), held: v.boolean() }),
  v.strictObject({
    kind: v.literal('pace'),
    perMille: v.pipe(v.number(), v.safeInteger(), v.minValue(20), v.maxValue(10_000)),
  }),
  v.strictObject({ kind: v.literal('policy'), onLoss: LossPolicy }),
  v.strictObject({ kind: v.literal('lock'), locked: v.boolean() }),
  v.strictObject({ kind: v.literal('promise'), ...Promised.entries }),
  v.strictObject({ kind: v.literal('end') }),
]);
export type InstructorCommand = v.InferOutput<typeof InstructorCommand>;

/** Identifies a person in the classroom, across acts and clusters. */
export const PersonId = v.pipe(v.string(), v.regex(/^p[0-9]{1,9}$/));

/** `person`: which of the students who share the node. Defaults to the first to arrive. */
const WHO = { node: Name, person: v.optional(PersonId) };

/** An instructor's actions on people; none of them is in the recording. */
export const PeopleAction = v.variant('kind', [
  /** The student cannot change the name again, unless `isFixed` is false, as it is when the teacher undoes a rename. */
  v.strictObject({ kind: v.literal('rename'), ...WHO, name: PersonName, isFixed: v.optional(v.boolean()) }),
  /** The student loses the seat, a bot takes it; the student may join again. */
  v.strictObject({ kind: v.literal('remove'), ...WHO }),
  /** As remove, and that browser cannot join again. */
  v.strictObject({ kind: v.literal('block'), ...WHO }),
  /** Frees the seats of all offline students, in every cluster. */
  v.strictObject({ kind: v.literal('remove-offline') }),
  /** Unblocks all blocked browsers. */
  v.strictObject({ kind: v.literal('admit') }),
  /** The wall shows names. */
  v.strictObject({ kind: v.literal('names'), shown: v.boolean() }),
  /** Moves one of `joinUrls` to the front, so that every screen shows it as the join address. */
  v.strictObject({ kind: v.literal('address'), url: v.pipe(v.string(), v.maxLength(300)) }),
]);
export type PeopleAction = v.InferOutput<typeof PeopleAction>;

/** How many requests bots send by themselves: none, an occasional one, or several a second. */
export const BotLoad = v.picklist(['off', 'slow', 'busy']);
export type BotLoad = v.InferOutput<typeof BotLoad>;

const INSTRUCTOR: Limit = { perSecond: 20, burst: 60 };

const Presence = v.picklist(['bot', 'here', 'away']);

/** One seat as the instructor sees it. */
const Person = v.strictObject({
  node: Name,
  name: v.nullable(v.string()),
  presence: Presence,
  /** How long the browser has been away, real milliseconds; 0 when it is here. */
  awayMs: Count,
  /** Whether the browser's node matched the server's at the last report. Null before the first. */
  agrees: v.nullable(v.boolean()),
});
export type Person = v.InferOutput<typeof Person>;

/** Events of consoles and walls about the cluster that they show. */
export const WATCH_EVENTS = {
  client: {
    /** Sends a command to the cluster or the class. */
    command: {
      roles: ['instructor'],
      schema: v.strictObject({ ref: RequestId, command: InstructorCommand }),
      reply: Recorded,
      limit: INSTRUCTOR,
    },
    /** While time is paused, advances to the next event, or by 100 virtual milliseconds. */
    step: {
      roles: ['instructor'],
      schema: v.strictObject({ by: v.picklist(['event', 'frame']) }),
      reply: Reply({ now: Count }),
      limit: INSTRUCTOR,
    },
    /**
     * Renames, removes or blocks a student; lets blocked browsers join again; shows or hides names on the wall; chooses
     * the address at which students join. `remove` and `block` keep the marks. `remove-offline` frees the seats of all
     * offline students, in every cluster; they keep their marks, and get a seat when their token connects again. After
     * a `rename`, the student cannot change the name, unless `isFixed` is false.
     */
    people: {
      roles: ['instructor'],
      schema: PeopleAction,
      reply: Reply({}),
      limit: INSTRUCTOR,
    },
    /**
     * Sets how often the bots read and write. Each operation is recorded as `operate`; the setting itself is not
     * recorded.
     */
    bots: {
      roles: ['instructor'],
      schema: v.strictObject({ load: BotLoad }),
      reply: Reply({}),
      limit: INSTRUCTOR,
    },
    /**
     * While time is paused or after the class has ended, shows everybody a past moment; null returns to the present. It
     * ends when time resumes, and is not recorded. With `screensOnly`, only walls and consoles see it: time need not be
     * paused, and the class plays on.
     */
    show: {
      roles: ['instructor'],
      schema: v.strictObject({ at: v.nullable(Count), screensOnly: v.optional(v.boolean()) }),
      reply: Reply({}),
      limit: { perSecond: 2, burst: 6 },
    },
    /**
     * Creates a new instructor secret. The old one stays valid until somebody connects with the new one; consoles
     * without the new one then lose control of the class.
     */
    rotate: {
      roles: ['instructor'],
      schema: v.strictObject({}),
      reply: Reply({ secret: Token }),
      limit: { perSecond: 1, burst: 3 },
    },
    /**
     * Kills the server that owns the class, as a crash would. Refused unless `owner` reported `killable`. There is no
     * reply on success: the connection drops and another server takes over the class. If the server has
     * `INSTRUCTOR_PASSWORD`, `signIn` must be a token from `POST /api/sign-in`.
     */
    kill: {
      roles: ['instructor'],
      schema: v.strictObject({ signIn: v.optional(v.pipe(v.string(), v.maxLength(100))) }),
      reply: Reply({}),
      limit: { perSecond: 1, burst: 1 },
    },
  },
  server: {
    gone: GONE,
    /**
     * The recording so far: a state, as a delta from the initial state, and the entries after it. Replay them up to
     * `now`.
     */
    recording: {
      roles: ['instructor', 'screen'],
      schema: v.strictObject({
        run: v.string(),
        header: Header,
        /** The starting state, as a difference from the header's initial state. Null: the initial state. */
        state: v.nullable(uncheckedSchema<Delta>()),
        entries: v.array(Entry),
        now: Count,
      }),
    },
    /** Newly recorded entries. */
    entries: {
      roles: ['instructor', 'screen'],
      schema: v.strictObject({ entries: v.array(Entry) }),
    },
    /** The virtual time up to which the client may replay, periodically with the expected digest at that time. */
    clock: {
      roles: ['instructor', 'screen'],
      schema: v.strictObject({ now: Count, digest: v.nullable(v.string()) }),
    },
    /**
     * The past moment that the instructor is showing: the whole class as it was then, as a delta from the initial
     * state. Null returns to the present.
     */
    scene: {
      roles: ['instructor', 'screen'],
      schema: v.strictObject({ at: v.nullable(Count), state: v.nullable(uncheckedSchema<Delta>()) }),
    },
    /** The full list of students and their seats, sent on every change. */
    people: {
      roles: ['instructor'],
      schema: v.strictObject({
        people: v.array(Person),
        namesShown: v.boolean(),
        bots: BotLoad,
        /** The addresses at which students reach this server, best first. */
        joinUrls: v.array(v.string()),
        /** Why nothing can be recorded at present; null when all is well. */
        trouble: v.nullable(v.string()),
      }),
    },
    /** The readiness of students' browsers, sent after every `people`. */
    readiness: {
      roles: ['instructor'],
      schema: v.strictObject({
        /** Nodes whose browsers are connected but lagging. */
        slow: v.array(Name),
        /** Nodes whose browsers poll because their network blocks WebSockets. They work, with more delay. */
        polls: v.array(Name),
        /** Nodes whose browsers store nothing: a reload loses the seat. */
        forgets: v.array(Name),
        /** How many browsers are blocked. */
        blocked: Count,
      }),
    },
    /** Names by node (empty unless the instructor shows them), and how to join. */
    names: {
      roles: ['screen'],
      schema: v.strictObject({
        names: v.record(Name, v.string()),
        joinUrls: v.array(v.string()),
        instructorHere: v.boolean(),
      }),
    },
  },
} as const satisfies Contract;
