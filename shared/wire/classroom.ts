import * as v from 'valibot';
import { LanguageTag } from '#shared/text/language-tag.ts';
import { PaintingSteps } from '#shared/boards/canvas/painting-steps.ts';
import { SetupIdSchema } from '#shared/boards/setups.ts';
import { Question } from '#shared/teaching/questions/question.ts';
import type { Headline } from '#shared/analysis/situation.ts';
import type { Delta } from '#shared/base/delta.ts';
import { RequestId } from '#shared/engine/request-id.ts';
import { ClusterSetup } from '#shared/recording/cluster-setup.ts';
import { GROUP_COUNTS } from '#shared/round/groups.ts';
import { Name } from '#shared/sim/operation.ts';
import type { SideStatus } from '#shared/systems/system.ts';
import { ActResult, RecordingId, Writes } from './act-result.ts';
import { CANVAS_EVENT, CanvasCue } from './canvas.ts';
import { CHALLENGE_CUES, CHALLENGE_PLOT_EVENT } from './challenge.ts';
import { AcceptAddressCue, ADDRESS_CHANGE_EVENT } from './address-change.ts';
import { DECIDING_EVENT, DECISION_CUES, EXTRA_TIME_EVENT } from './deciding.ts';
import { ENDING_EVENT } from './ending.ts';
import { Count, uncheckedSchema, type Contract } from './event.ts';
import { Interlude } from './interlude.ts';
import { ShownPage } from './slide-pages.ts';
import { REVISION_EVENT } from './presses.ts';
import { PHRASES_EVENT, PREDICTION_EVENT, QUESTION_EVENT } from './question.ts';
import { QUIZ_CUES } from './quiz-cues.ts';
import { CASE_EVENT, QUIZ_EVENT } from './quiz.ts';
import { Refusal, Reply } from './refusals.ts';
import { LOOK_BACK_EVENT, LookBackCue, STEPS_EVENT } from './round-steps.ts';
import { ROUND_WHAT_IF_CUES, WHAT_IFS_EVENT } from './round-what-ifs.ts';
import { ROUND_EVENT, RoundCue } from './round.ts';
import {
  EARLIER_MEETINGS_EVENT,
  EARLIER_SCREEN_EVENT,
  SEQUENCE_EVENT,
  SHOW_EARLIER_EVENT,
} from './sequence.ts';
import { LESSON_LANGUAGES_EVENT, LessonLanguageCue, SLIDE_EVENT, SlideCue, WhatIfCue } from './slides.ts';
import { SLOW_MOTION_CUES, SLOW_MOTION_EVENT } from './slow-motion.ts';
import { InstructorCommand, PersonId, WATCH_EVENTS } from './watch.ts';
import { PointRule } from './points.ts';
import { MEETING_ENDING_EVENT } from './meeting-ending.ts';
import { MERGE_CUES, MERGE_EVENT } from './merge.ts';
import { ItemId, PLAN_CUES, TEACHING_PLAN_EVENT } from './teaching-plan.ts';

/** What happens to a student who finds no free node: they are refused, share a node, or get a new cluster. */
export const Overflow = v.picklist(['refuse', 'share', 'grow']);
export type Overflow = v.InferOutput<typeof Overflow>;

/** The most clusters at a time: enough for a lecture at three nodes each. */
export const CLUSTERS_MAX = 400;
/** The most setups in one cue. Further clusters repeat them. */
const FORMS_MAX = 64;

const GroupCount = v.picklist(GROUP_COUNTS);

/** An instructor's command to a whole classroom. */
export const Cue = v.variant('kind', [
  /** Ends the current clusters and starts new ones with the same people, one for each setup. */
  v.strictObject({
    kind: v.literal('act'),
    forms: v.pipe(v.array(ClusterSetup), v.minLength(1), v.maxLength(FORMS_MAX)),
    overflow: Overflow,
  }),
  /**
   * Like `act`, with a ready set-up in a cluster of the class's size. `lobby`: it waits for students first. `steps`: for
   * a round on the canvas, which rounds the class plays, and whether it compares the last one.
   */
  v.strictObject({
    kind: v.literal('ready-setup'),
    setup: SetupIdSchema,
    groups: v.optional(GroupCount),
    /** Without `groups`: one round of the live class passes its groups on to the next. */
    keepsGroups: v.optional(v.boolean()),
    lobby: v.optional(v.boolean()),
    item: v.optional(ItemId),
    steps: v.optional(PaintingSteps),
  }),
  /** Restarts the canvas or free play with the same people, in this many groups. */
  v.strictObject({ kind: v.literal('groups'), count: GroupCount }),
  /** After a heal: runs simulated time faster until the copies have caught up. */
  v.strictObject({ kind: v.literal('skip-wait') }),
  v.strictObject({ kind: v.literal('overflow'), overflow: Overflow }),
  /** Asks everyone what will happen. Dismisses any earlier question, unless it `interrupts` one of a round. */
  v.strictObject({
    kind: v.literal('ask'),
    question: Question,
    interrupts: v.optional(v.boolean()),
    /** The right choice's index, or the right number. */
    key: v.optional(Count),
    item: v.optional(ItemId),
  }),
  ...PLAN_CUES,
  ...QUIZ_CUES,
  /** A second vote on the same question, after talking to neighbours. */
  v.strictObject({ kind: v.literal('again') }),
  /** Stops accepting answers. The first fault does so automatically. */
  v.strictObject({ kind: v.literal('close') }),
  /** Shows what was chosen. */
  v.strictObject({ kind: v.literal('reveal') }),
  /** Finds out which choice came true, in each cluster. */
  v.strictObject({ kind: v.literal('grade') }),
  /** Removes the question from the screens. */
  v.strictObject({ kind: v.literal('dismiss') }),
  SlideCue,
  WhatIfCue,
  LessonLanguageCue,
  AcceptAddressCue,
  ...DECISION_CUES,
  ...MERGE_CUES,
  CanvasCue,
  RoundCue,
  LookBackCue,
  ...ROUND_WHAT_IF_CUES,
  ...SLOW_MOTION_CUES,
  ...CHALLENGE_CUES,
  /** Shows or hides the podium in the wall's ending. The only cue that a class takes after it has ended. */
  v.strictObject({ kind: v.literal('podium'), shown: v.boolean() }),
  /** Finishes for today: the wall shows what the meeting has shown, and that the class is saved. */
  v.strictObject({ kind: v.literal('saved-notice'), shown: v.boolean() }),
  /** Makes the wall black. The next cue, page or lesson ends that. */
  v.strictObject({ kind: v.literal('blank'), shown: v.boolean() }),
  /** The language of the wall and console. Each phone has its own. */
  v.strictObject({ kind: v.literal('language'), language: LanguageTag }),
  /** Stops or restarts all animations on the wall. */
  v.strictObject({ kind: v.literal('motion'), skipped: v.boolean() }),
  /** The clusters that the wall enlarges. If empty, it shows all of them, as space allows. */
  v.strictObject({ kind: v.literal('wall'), clusters: v.pipe(v.array(RecordingId), v.maxLength(2)) }),
]);
export type Cue = v.InferOutput<typeof Cue>;

const HEADLINES = [
  ...['quorum', 'serving', 'partly', 'electing', 'no-quorum', 'down'],
  ...['split-brain', 'healing', 'conflicts'],
] as readonly Headline[];
const STATES = HEADLINES.slice(0, 6) as readonly SideStatus['state'][];

/** One cluster of the current act. */
const ActClusterSummary = v.strictObject({
  /** Its recording. */
  id: RecordingId,
  system: v.string(),
  workload: v.string(),
  nodes: Count,
  /** The number of students seated in it. */
  students: Count,
  held: v.boolean(),
  ended: v.boolean(),
  /** Null before the first summary, and for a single cluster, which every screen simulates itself. */
  summary: v.nullable(
    v.strictObject({
      headline: v.picklist(HEADLINES),
      conflicts: Count,
      sides: v.array(
        v.strictObject({
          groups: v.array(v.string()),
          nodes: Count,
          state: v.picklist(STATES),
          /** What most nodes of the side hold under the workload's first key. */
          holds: v.nullable(v.string()),
        }),
      ),
      writes: Writes,
    }),
  ),
});
export type ActClusterSummary = v.InferOutput<typeof ActClusterSummary>;

/** Events about all of a classroom's clusters. */
const CLASSROOM_EVENTS = {
  client: {
    /** An instruction for the whole class: its acts, questions, lesson, decisions or wall. */
    cue: {
      roles: ['instructor'],
      schema: v.strictObject({ ref: RequestId, cue: Cue }),
      reply: Reply({}),
      limit: { perSecond: 2, burst: 10 },
    },
    /** Shows a later or a skipped page of the slides on the wall. It is no cue, because a teacher leafs faster than cues may come. */
    'turn-page': {
      roles: ['instructor'],
      schema: v.strictObject({ item: ItemId, page: Count }),
      reply: Reply({}),
      limit: { perSecond: 10, burst: 30 },
    },
    'show-earlier': SHOW_EARLIER_EVENT,
    /**
     * Sends a command to every cluster of the act. Refused if none of them accepts it. `undo` identifies a fault by its
     * number within one cluster, so it works only with `command`.
     */
    everywhere: {
      roles: ['instructor'],
      schema: v.strictObject({ ref: RequestId, command: InstructorCommand }),
      reply: v.variant('ok', [
        v.strictObject({
          ok: v.literal(true),
          /** Clusters that did not take the command, with the reason. */
          refused: v.array(v.strictObject({ cluster: RecordingId, message: v.string() })),
        }),
        Refusal,
      ]),
      limit: { perSecond: 10, burst: 30 },
    },
    /**
     * Switches to another cluster of the act or, with null, to the first one on the wall. That cluster's `recording`
     * follows.
     */
    look: {
      roles: ['instructor', 'screen'],
      schema: v.strictObject({ cluster: v.nullable(RecordingId) }),
      reply: Reply({}),
      limit: { perSecond: 5, burst: 10 },
    },
    /**
     * Asks for a new `recording` that starts from the present state, for a page that has fallen behind or whose replay
     * differs. The connection stays open.
     */
    resync: {
      roles: ['instructor', 'screen'],
      schema: v.strictObject({}),
      reply: Reply({}),
      limit: { perSecond: 1, burst: 3 },
    },
    /**
     * Stops `entries` and `clock` until the next `recording`, which `resync` asks for. It is for a page that already
     * replays the same cluster from another connection.
     */
    mute: {
      roles: ['screen'],
      schema: v.strictObject({}),
      reply: Reply({}),
      limit: { perSecond: 1, burst: 3 },
    },
  },
  server: {
    question: QUESTION_EVENT,
    prediction: PREDICTION_EVENT,
    phrases: PHRASES_EVENT,
    quiz: QUIZ_EVENT,
    case: CASE_EVENT,
    slide: SLIDE_EVENT,
    'lesson-languages': LESSON_LANGUAGES_EVENT,
    'address-change': ADDRESS_CHANGE_EVENT,
    deciding: DECIDING_EVENT,
    'extra-time': EXTRA_TIME_EVENT,
    'challenge-plot': CHALLENGE_PLOT_EVENT,
    merge: MERGE_EVENT,
    canvas: CANVAS_EVENT,
    round: ROUND_EVENT,
    steps: STEPS_EVENT,
    'look-back': LOOK_BACK_EVENT,
    'what-ifs': WHAT_IFS_EVENT,
    'slow-motion': SLOW_MOTION_EVENT,
    ending: ENDING_EVENT,
    'meeting-ending': MEETING_ENDING_EVENT,
    revision: REVISION_EVENT,
    'teaching-plan': TEACHING_PLAN_EVENT,
    'earlier-meetings': EARLIER_MEETINGS_EVENT,
    sequence: SEQUENCE_EVENT,
    'earlier-screen': EARLIER_SCREEN_EVENT,
    /** The language that the instructor has chosen for the wall and console, or null. */
    language: {
      roles: ['instructor', 'screen'],
      schema: v.strictObject({ language: v.nullable(LanguageTag) }),
    },
    /**
     * The server that owns the class, when several servers share classes, and whether instructors may `kill` it. A new
     * name means that the class has failed over.
     */
    owner: {
      roles: ['instructor', 'screen'],
      schema: v.strictObject({ name: v.string(), killable: v.boolean() }),
    },
    /**
     * The full state of the classroom's acts and clusters, at most four times a second. A connection whose query has
     * `classroom=deltas` gets it once, and `classroom-delta` from then on.
     */
    classroom: {
      roles: ['instructor', 'screen'],
      schema: v.strictObject({
        /** The number of the current act, from 1. */
        act: Count,
        overflow: Overflow,
        clusters: v.array(ActClusterSummary),
        /** The clusters that the instructor has chosen for the wall; none: all of them. */
        wall: v.array(RecordingId),
        /** The instructor has turned the wall's animations off. */
        skipsMotion: v.optional(v.literal(true)),
        /** The wall is black: see the cue `blank`. */
        isBlank: v.optional(v.literal(true)),
        /** The wall says that the class is saved: see the cue `saved-notice`. */
        isFinishedForToday: v.optional(v.literal(true)),
        /** The class has not moved on since its last meeting, so students may be arriving. */
        isBetweenMeetings: v.optional(v.literal(true)),
        /** The plan that the teacher has chosen. An empty title stands for that of the built-in plan. */
        plan: v.optional(v.strictObject({ id: v.string(), title: v.string() })),
        interlude: v.optional(Interlude),
        shownPage: v.optional(ShownPage),
        /** While nobody is there: how many students the class has had. */
        absent: v.optional(Count),
        /** What earns a point in this class. */
        pointFor: PointRule,
        /** The cluster that this connection is shown. */
        looksAt: RecordingId,
        students: Count,
        /** Students who are not alone at their node, for the instructor. */
        sharing: v.array(
          v.strictObject({ person: PersonId, name: v.string(), cluster: RecordingId, node: Name }),
        ),
        /** Students who are connected and have found no free node. */
        waiting: Count,
        /** Every finished act, in order. Includes the last one once the class has ended. */
        past: v.array(v.array(ActResult)),
        ended: v.boolean(),
      }),
    },
    /**
     * What has changed in `classroom` since this connection last got either event. Sent only if the query has
     * `classroom=deltas`. `patch` in `shared/base/delta.ts` applies it.
     */
    'classroom-delta': {
      roles: ['instructor', 'screen'],
      schema: v.strictObject({ delta: uncheckedSchema<Delta>() }),
    },
  },
} as const satisfies Contract;

/** All events that consoles and walls send and receive. */
export const WATCHER_EVENTS = {
  client: { ...WATCH_EVENTS.client, ...CLASSROOM_EVENTS.client },
  server: { ...WATCH_EVENTS.server, ...CLASSROOM_EVENTS.server },
} as const satisfies Contract;
