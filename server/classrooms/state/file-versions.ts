import * as v from 'valibot';
import { SetupIdSchema } from '#shared/boards/setups.ts';
import { StoredRound } from '#shared/boards/stored-round.ts';
import { Comparison, StrokeOutcomes } from '#shared/boards/canvas/comparison.ts';
import { CellMerge } from '#shared/boards/canvas/merge/model.ts';
import { PaintingSteps } from '#shared/boards/canvas/painting-steps.ts';
import { TaskRecord } from '#shared/boards/canvas/regions/model.ts';
import { DropOutRecord, RoundRecord } from '#shared/boards/canvas/round-record.ts';
import { CanvasRound } from '#shared/boards/canvas/round.ts';
import { ChallengeRound } from '#shared/challenges/class/round.ts';
import { isName } from '#shared/base/table.ts';
import { RequestId } from '#shared/engine/request-id.ts';
import { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { Captions } from '#shared/teaching/planning/captions.ts';
import { LessonPosition } from '#shared/teaching/progress/lesson-progress.ts';
import { Lesson } from '#shared/teaching/lesson.ts';
import { RecordingId } from '#shared/wire/act-result.ts';
import { LanguageTag } from '#shared/text/language-tag.ts';
import { Overflow } from '#shared/wire/classroom.ts';
import { DecisionSeconds } from '#shared/wire/deciding.ts';
import { Count } from '#shared/wire/event.ts';
import { StoppedAct } from '#shared/wire/interlude.ts';
import { PersonId } from '#shared/wire/watch.ts';
import { MergeRound } from '#shared/teaching/merge/round.ts';
import { Marking } from './marks/marking.ts';
import { GoalSeats, Meeting, Recess } from './meetings/meeting.ts';
import { ActWhatIf, FiveNodes, RoundOrigin, StepEnd } from './round-history.ts';
import { StoredResult } from './stored-result.ts';
import { EarlierPlan } from './migrations/earlier-plan.ts';
import { StoredActPlan, StoredPlan } from './plan/stored-plan.ts';
import { StoredSequence } from './sequence/stored-sequence.ts';

const Hash = v.pipe(v.string(), v.regex(/^[A-Za-z0-9_-]{43}$/));
const Node = v.pipe(v.string(), v.check(isName));
export const Code = v.pipe(v.string(), v.regex(/^[0-9A-Z]{6}$/));

const COMMON = {
  code: Code,
  secret: Hash,
  offered: v.optional(v.array(Hash)),
  namesShown: v.boolean(),
  joinUrl: v.optional(v.string()),
  blocked: v.array(Hash),
};
const PERSON = { name: v.string(), token: Hash, ref: v.optional(Hash) };
const Person = v.strictObject({
  id: PersonId,
  ...PERSON,
  places: v.pipe(v.array(v.strictObject({ cluster: RecordingId, node: Node })), v.minLength(1)),
});
const ACT = {
  clusters: v.pipe(v.array(RecordingId), v.minLength(1)),
  overflow: Overflow,
  ref: v.optional(RequestId),
  results: v.optional(v.array(StoredResult)),
};

/** One cluster, and one person a node. */
const Version1 = v.strictObject({
  version: v.literal(1),
  ...COMMON,
  seats: v.array(v.strictObject({ node: Node, ...PERSON })),
});
export type Version1 = v.InferOutput<typeof Version1>;

/** Acts, questions, and a lesson with the point that began last. */
const Version2 = v.strictObject({
  version: v.literal(2),
  ...COMMON,
  acts: v.pipe(v.array(v.strictObject(ACT)), v.minLength(1)),
  asked: v.optional(
    v.array(
      v.strictObject({
        ...v.pick(AskedQuestion, ['question', 'ref', 'votes', 'grades']).entries,
        is: v.picklist(['open', 'closed', 'revealed', 'graded', 'away']),
        closedAt: v.nullable(v.record(RecordingId, Count)),
      }),
    ),
  ),
  lesson: v.optional(v.strictObject({ lesson: Lesson, point: v.pipe(v.number(), v.minValue(-1)) })),
  people: v.array(Person),
});
export type Version2 = v.InferOutput<typeof Version2>;

const ActLesson = v.strictObject({
  id: v.string(),
  title: v.string(),
  language: v.optional(v.string()),
  sourceTitle: v.optional(v.string()),
  headline: v.optional(v.string()),
  term: v.optional(v.string()),
  definition: v.optional(v.string()),
  takeaway: v.optional(v.string()),
  roles: v.array(Node),
  captions: v.optional(Captions),
  position: v.optional(v.pick(LessonPosition, ['lesson', 'reached'])),
});

const StoredCanvasRound = v.strictObject({
  ...CanvasRound.entries,
  /** It moves to the class at load. */
  skipsMotion: v.optional(v.boolean()),
});

const STUDENT_DETAILS = {
  studentId: v.optional(v.string()),
  storyKey: v.optional(Hash),
  questionsBefore: v.optional(Count),
  /** Only a file without `meetings` has this and `awaySince`. */
  missedGoals: v.optional(v.pipe(v.array(Count), v.readonly())),
  sameAs: v.optional(PersonId),
  isReturning: v.optional(v.boolean()),
};

const Version3Act = v.strictObject({
  ...ACT,
  lesson: v.optional(ActLesson),
  plan: v.optional(StoredActPlan),
  setup: v.optional(SetupIdSchema),
  paintingSteps: v.optional(PaintingSteps),
  opensIn: v.optional(v.picklist(['lobby', 'warm-up'])),
  played: v.optional(v.strictObject({ system: v.string(), workload: v.string() })),
  sittings: v.optional(v.array(v.strictObject({ at: Count, people: v.array(PersonId) }))),
  round: v.optional(StoredRound),
  stepEnds: v.optional(v.array(StepEnd)),
  whatIf: v.optional(ActWhatIf),
  returnsTo: v.optional(RoundOrigin),
  merge: v.optional(MergeRound),
  canvas: v.optional(StoredCanvasRound),
  comparison: v.optional(Comparison),
  strokeOutcomes: v.optional(StrokeOutcomes),
  rounds: v.optional(v.array(RoundRecord)),
  tasks: v.optional(v.array(TaskRecord)),
  dropOuts: v.optional(v.array(DropOutRecord)),
  cellMerge: v.optional(v.strictObject({ ...CellMerge.entries, handsOutAll: v.optional(v.boolean()) })),
  challenge: v.nullish(ChallengeRound),
});

/** A lesson by its slides, with questions of its own. */
const Version3 = v.strictObject({
  version: v.literal(3),
  ...COMMON,
  acts: v.pipe(v.array(Version3Act), v.minLength(1)),
  asked: v.array(AskedQuestion),
  shown: v.nullable(Count),
  /** If it is missing, `earlierMarkingOf` derives it at load. */
  marking: v.optional(Marking),
  /** If they are missing, `earlierGoalsOf` derives at load whom each goal has marked. */
  meetings: v.optional(v.array(Meeting)),
  earlierGoals: v.optional(GoalSeats),
  name: v.optional(v.string()),
  keepDays: v.optional(Count),
  hadStudents: v.optional(v.literal(true)),
  usedOrigin: v.optional(v.string()),
  language: v.optional(LanguageTag),
  lessonLanguage: v.optional(LanguageTag),
  skipsMotion: v.optional(v.literal(true)),
  decisionSeconds: v.optional(DecisionSeconds),
  plan: v.optional(EarlierPlan),
  lesson: v.nullable(LessonPosition),
  people: v.array(
    v.strictObject({
      ...Person.entries,
      ...STUDENT_DETAILS,
      revokedLinks: v.optional(Count),
      seenAt: v.optional(Count),
      absent: v.optional(v.literal(true)),
      awaySince: v.optional(Count),
      extraTime: v.optional(v.literal(true)),
      isNameFixed: v.optional(v.literal(true)),
    }),
  ),
  former: v.optional(
    v.array(
      v.strictObject({
        ...v.pick(Person, ['id', 'name', 'places']).entries,
        ...STUDENT_DETAILS,
        questionsAsked: Count,
      }),
    ),
  ),
});
export type Version3 = v.InferOutput<typeof Version3>;

/** An index into the file's `lessons`. */
const LessonIndex = Count;

const Version4Act = v.strictObject({
  ...Version3Act.entries,
  canvas: v.optional(CanvasRound),
  cellMerge: v.optional(CellMerge),
  lesson: v.optional(
    v.strictObject({
      ...ActLesson.entries,
      position: v.optional(v.strictObject({ lesson: LessonIndex, reached: Count })),
    }),
  ),
});

/** A lesson is stored once, however many acts have given it. */
const Version4 = v.strictObject({
  ...Version3.entries,
  version: v.literal(4),
  lessons: v.array(Lesson),
  acts: v.pipe(v.array(Version4Act), v.minLength(1)),
  lesson: v.nullable(v.strictObject({ ...LessonPosition.entries, lesson: LessonIndex })),
  plan: v.optional(StoredPlan),
  /** If it is missing, it is the highest number that the file mentions. */
  highestPerson: v.optional(Count),
  asksStudentIds: v.optional(v.literal(true)),
});
export type Version4 = v.InferOutput<typeof Version4>;

const Version5Act = v.strictObject({
  ...Version4Act.entries,
  cutTimes: v.optional(v.record(v.string(), v.number())),
  fiveNodes: v.optional(FiveNodes),
  afterError: v.optional(StoppedAct),
});

/**
 * The version that is written: it has the sequence of what the wall has shown. Once it is released, a new field at any
 * depth needs the next version, because a release reports a field that it does not know as damage.
 */
export const Version5 = v.strictObject({
  ...Version4.entries,
  version: v.literal(5),
  acts: v.pipe(v.array(Version5Act), v.minLength(1)),
  sequence: StoredSequence,
  recess: v.optional(Recess),
});
export type Version5 = v.InferOutput<typeof Version5>;

export const VERSION = 5;
export const AnyVersion = v.variant('version', [Version1, Version2, Version3, Version4, Version5]);
export type AnyVersion = v.InferOutput<typeof AnyVersion>;
