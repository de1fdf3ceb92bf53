import type { SetupId } from '#shared/boards/boards.ts';
import type { Round } from '#shared/boards/stored-round.ts';
import type { Comparison, StrokeOutcomes } from '#shared/boards/canvas/comparison.ts';
import type { CellMerge } from '#shared/boards/canvas/merge/model.ts';
import type { PaintingSteps } from '#shared/boards/canvas/painting-steps.ts';
import type { TaskRecord } from '#shared/boards/canvas/regions/model.ts';
import type { DropOutRecord, RoundRecord } from '#shared/boards/canvas/round-record.ts';
import type { ChallengeRound } from '#shared/challenges/class/round.ts';
import type { ClusterKind } from '#shared/round/ready-form.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { Questions } from '#shared/teaching/questions/asked-question.ts';
import type { Captions } from '#shared/teaching/planning/captions.ts';
import type { LessonPosition } from '#shared/teaching/progress/lesson-progress.ts';
import type { Overflow } from '#shared/wire/classroom.ts';
import type { StoppedAct } from '#shared/wire/interlude.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { MergeRound } from '#shared/teaching/merge/round.ts';
import type { Marking } from './marks/marking.ts';
import type { GoalSeats, Meeting, Recess } from './meetings/meeting.ts';
import type { ActWhatIf, FiveNodes, RoundOrigin, StepEnd } from './round-history.ts';
import type { StoredSequence } from './sequence/stored-sequence.ts';
import type { StoredResult } from './stored-result.ts';
import type { ActPlan, StoredPlan } from './plan/stored-plan.ts';

/** A node of one of the classroom's clusters, which is named by its recording ID. */
export type NodeAddress = { readonly cluster: string; readonly node: NodeId };

/** `token`, `ref` and `storyKey` are hashes. `ref`, the request ID of the join, is null once the seat is confirmed. */
export type Student = {
  readonly name: string;
  readonly skeleton: string;
  /** For the instructor's gradebook only. Never shown to the class. */
  readonly studentId?: string | undefined;
  readonly token: string;
  readonly ref: string | null;
  /** The key of the link to their story, if they have asked for one. */
  readonly storyKey?: string | undefined;
  /** How many links to their story they have revoked. */
  readonly revokedLinks?: number | undefined;
  /** How many questions had been asked when they joined, if any. */
  readonly questionsBefore?: number | undefined;
  /** Where they have sat, act by act. The last is their seat now. */
  readonly places: readonly NodeAddress[];
  /** About when they were last connected, in milliseconds since 1970. */
  readonly seenAt?: number;
  /** They are still in the class, but have no seat until they return. */
  readonly absent?: true | undefined;
  /** The instructor has given them more time for decisions and cards. */
  readonly extraTime?: true | undefined;
  /** The instructor chose their name, so they cannot change it. */
  readonly isNameFixed?: true | undefined;
  /** Another record of the same student, by their answer or by their ID and name. All of theirs name the same one. */
  readonly sameAs?: PersonId | undefined;
  /** Whether they had been in the class before: their answer, or false once an earlier namesake's token has returned. */
  readonly isReturning?: boolean | undefined;
};

/** Someone who has left, and whose marks are kept. They have no token, so no browser can change those marks. */
export type FormerStudent = Pick<
  Student,
  'name' | 'studentId' | 'places' | 'storyKey' | 'questionsBefore' | 'sameAs' | 'isReturning'
> & {
  /** How many questions had been asked when they left. */
  readonly questionsAsked: number;
};

/** The lesson of an act. `roles`: the nodes that get cards, the leading role first. */
export type ActLesson = {
  readonly id: string;
  readonly title: string;
  /** Of its words. Default: English. */
  readonly language?: string;
  /** Only in a translation: the title under which its marks are kept. */
  readonly sourceTitle?: string;
  readonly headline?: string;
  /** The name of its standard term. */
  readonly term?: string;
  /** The term's definition, and the sentence of the summary slide, if they were stored. */
  readonly definition?: string;
  readonly takeaway?: string;
  readonly roles: readonly NodeId[];
  /** Kept for replays once the act is over. */
  readonly captions?: Captions;
  /** Kept for the story's pictures once the act is over. Without it, the story has none. */
  readonly position?: Pick<LessonPosition, 'lesson' | 'reached'>;
};

/** The students who took part in an act's rounds at one time. `at`: milliseconds since 1970. */
export type RoundSitting = { readonly at: number; readonly people: PersonId[] };

/** The clusters that are played at the same time. */
export type Act = {
  readonly clusters: readonly string[];
  readonly overflow: Overflow;
  /** The request ID of the cue that began it; null for a classroom's first. */
  readonly ref: string | null;
  /** Null until the act is over and summed up. */
  readonly results: readonly StoredResult[] | null;
  readonly lesson: ActLesson | null;
  /** Missing if the teacher had chosen no plan. */
  readonly plan?: ActPlan | undefined;
  /** Its ready set-up, which decides the board. Without one, the board is the canvas or the plain one. */
  readonly setup?: SetupId | undefined;
  /** On the canvas: the steps that the teacher has chosen, of which it plays one round. */
  readonly paintingSteps?: PaintingSteps | undefined;
  /** The phase in which it opens, if it only changed the groups of the act before. */
  readonly opensIn?: 'lobby' | 'warm-up' | undefined;
  /** What its first cluster runs, which tells a repeated round from a new one. If it is missing, `sittings` may be incomplete. */
  readonly played?: ClusterKind | undefined;
  /** Missing until somebody takes part in a round. Read them with `participantsOf`. */
  readonly sittings?: readonly RoundSitting[] | undefined;
  /** Its latest round, on any board. */
  readonly round?: Round | undefined;
  /** The steps of its latest round that have ended. They are dropped once the class cannot look back at them. */
  readonly stepEnds?: readonly StepEnd[] | undefined;
  /** By cluster: the virtual time at which the round last entered its cut. */
  readonly cutTimes?: Readonly<Record<string, number>> | undefined;
  /** The what-if that it plays. */
  readonly whatIf?: ActWhatIf | undefined;
  /** If it follows a what-if: the round at whose result it opens. */
  readonly returnsTo?: RoundOrigin | undefined;
  /** The teacher shows something on five nodes, while the students watch. */
  readonly fiveNodes?: FiveNodes | undefined;
  /** An error in the simulation has ended the act before, which was this. The class only waits here for its teacher. */
  readonly afterError?: StoppedAct | undefined;
  /** Its latest merge. */
  readonly merge?: MergeRound | undefined;
  /** The latest comparison of a picture on three systems. */
  readonly comparison?: Comparison | undefined;
  readonly strokeOutcomes?: StrokeOutcomes | undefined;
  /** The rounds of its canvas. If they are missing although it has had requests, its story replays them. */
  readonly rounds?: readonly RoundRecord[] | undefined;
  /** Its attempts at the tasks of Three regions. */
  readonly tasks?: readonly TaskRecord[] | undefined;
  /** One for each cluster in which a node was switched off. */
  readonly dropOuts?: readonly DropOutRecord[] | undefined;
  /** The latest merge of one of its pictures. */
  readonly cellMerge?: CellMerge | undefined;
  /** Its programming challenge, if it has had one; null once the teacher has ended it. */
  readonly challenge?: ChallengeRound | null | undefined;
};

/** Everything about a classroom that is not in its recordings. `secret`, `offered` and `blocked` are hashes. */
export type ClassroomState = {
  readonly code: string;
  readonly secret: string;
  /** Newer instructor secrets that nobody has used yet. */
  readonly offered: readonly string[];
  /** What the instructor calls the class. */
  readonly name?: string | null | undefined;
  /** Days to keep the class after its last use, if the instructor has chosen. */
  readonly keepDays?: number | null | undefined;
  /** The join page asks every student for their ID. */
  readonly asksStudentIds?: boolean | undefined;
  /** Set when the last student's record is erased, because a class that was joined is kept longer. */
  readonly hadStudents?: boolean;
  readonly namesShown: boolean;
  /** The address at which students join, if the instructor has chosen one. */
  readonly joinUrl: string | null;
  /** The server's address when students joined, if that is known. */
  readonly usedOrigin?: string;
  /** Of the wall and console, if the instructor has chosen one. */
  readonly language?: string;
  /** The instructor's latest choice of any language. Unlike `language`, it may be one that only a lesson file has. */
  readonly lessonLanguage?: string;
  /** The instructor has turned the wall's animations off. */
  readonly skipsMotion?: boolean;
  /** Time for a decision by hand, if the instructor has changed it; null for no limit. */
  readonly decisionSeconds?: number | null;
  /** Missing until the instructor stores a plan, or starts a part of the core course. */
  readonly plan?: StoredPlan;
  /** The last one is the current one. */
  readonly acts: readonly Act[];
  readonly sequence: StoredSequence;
  readonly questions: Questions;
  /** Null only while a file that stored none is being loaded. */
  readonly marking: Marking | null;
  /** Oldest first. */
  readonly meetings: readonly Meeting[];
  /** For the goals that were set before the class's first stored meeting. */
  readonly earlierGoals: GoalSeats;
  readonly recess?: Recess;
  readonly lesson: LessonPosition | null;
  /** The highest person number that was ever issued. None is reused, so a repeated request cannot reach somebody else. */
  readonly highestPerson: number;
  readonly students: ReadonlyMap<PersonId, Student>;
  readonly former: ReadonlyMap<PersonId, FormerStudent>;
  readonly blocked: ReadonlySet<string>;
};

/** What the instructor chooses in a class's settings. */
export type Details = Pick<ClassroomState, 'name' | 'keepDays' | 'asksStudentIds'>;
