import type { Finding, Reason } from '#shared/analysis/review/model.ts';
import type { Fact } from '#shared/analysis/narrative/facts.ts';
import type { Phase } from '#shared/analysis/narrative/model.ts';
import type { TradeOff } from '#shared/analysis/trade-off.ts';
import type { Fate } from '#shared/analysis/fates/model.ts';
import type { Boards, RoundBoardId, SetupId } from '#shared/boards/boards.ts';
import type { RequestTruth, Verdict } from '#shared/boards/plain/model.ts';
import type { PaintingSteps } from '#shared/boards/canvas/painting-steps.ts';
import type { Comparison, StoryRun, StrokeOutcome } from '#shared/boards/canvas/comparison.ts';
import type { PublicStroke } from '#shared/boards/canvas/final-result.ts';
import type { Ruling } from '#shared/boards/canvas/merge/model.ts';
import type { RuleCost } from '#shared/boards/canvas/merge/rules.ts';
import type { Picture } from '#shared/boards/canvas/picture.ts';
import type { TaskRecord } from '#shared/boards/canvas/regions/model.ts';
import type { DropOutRecord, RoundCut, RoundResult } from '#shared/boards/canvas/round-record.ts';
import type { SystemChoice } from '#shared/boards/canvas/votes.ts';
import type { WhatIfView } from '#shared/boards/canvas/what-if/result.ts';
import type { Scene } from '#shared/scene/scene.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import type { SlideExplanation } from '#shared/teaching/explanation.ts';
import type { TextScope } from '#shared/text/scope.ts';
import type { ActResult } from '#shared/wire/act-result.ts';
import type { LearnedLesson } from '#shared/wire/ending.ts';
import type { OwnMarks } from '#shared/wire/marks.ts';
import type { OwnStroke } from '#shared/wire/painting.ts';
import type { PastQuestion } from '#shared/wire/past-question.ts';
import type { RoundScope } from './round-scope.ts';

/* Times are virtual milliseconds of a chapter's recording. */

/** What a class did, chapter by chapter. It has no student's name or answers. */
export type Story = {
  /** The class's ID. */
  readonly id: string;
  /** The name that the teacher gave the class, if any. A story link does not get it. */
  readonly name?: string;
  /** How many students have taken part. A saved story may lack it. */
  readonly students?: number;
  /** When the class was opened, in ISO 8601. */
  readonly opened: string | null;
  readonly isOver: boolean;
  /** In the order in which the wall showed them. */
  readonly chapters: readonly Chapter[];
  /** The numbers of the pictures that the teacher has hidden, warm-ups included. */
  readonly hiddenPictures: readonly number[];
};

export type Chapter = ActChapter | SlidesChapter | QuestionChapter;

/** What the class played on a cluster. */
export type ActChapter = RoundChapter | LessonChapter | FreePlayChapter | ComparisonChapter | BoardChapter;

/** `preparing`: it is still being replayed. `gone`: it has expired or was deleted. `damaged`: some or all is lost. */
export type RecordingState = 'ready' | 'preparing' | 'damaged' | 'gone';

export type ChapterBase = {
  /** Unique in its story. It starts with the act's number. */
  readonly id: string;
  readonly act: number;
  /** The IDs of its entries in the class's sequence. Missing without a class, and empty if they are forgotten. */
  readonly entries?: readonly number[];
  /** With the class's votes, in the order in which they were asked. */
  readonly questions: readonly PastQuestion[];
};

/** The teacher's own slides, which stay in the teacher's browser. */
export type SlidesChapter = ChapterBase & {
  readonly kind: 'slides';
  /** It may be empty. */
  readonly title: string;
  /** The numbers of the first and the last slide. Null if it is not known that the wall showed any. */
  readonly slides: { readonly first: number; readonly last: number } | null;
};

/** A teacher's own question or case that stands by itself. `questions` has it only if the class has seen its votes. */
export type QuestionChapter = ChapterBase & {
  readonly kind: 'question';
  readonly number: number;
  /** The number of the slide that stood beside it. */
  readonly slide: number | null;
  /** A slide or a round's picture stood beside it, even if `slide` is not known. */
  readonly keptPicture: boolean;
};

export type ActChapterBase = ChapterBase & {
  readonly recording: string;
  readonly state: RecordingState;
  /** The system's title; empty if it is unknown. */
  readonly system: string;
  /** On the canvas: the steps that the teacher chose, by which the class knew its rounds' numbers. */
  readonly paintingSteps?: PaintingSteps;
};

export type RoundChapter = ActChapterBase & {
  readonly kind: 'round';
  /** Null outside the ready set-ups. */
  readonly setup: SetupId | null;
  /**
   * The class moved on before the network was healed, so `round` has no final result. On another board than the canvas,
   * only such a round has a chapter of this kind.
   */
  readonly isLeftInCut?: true;
  /** In Three regions, unless the class cut freely. */
  readonly task?: Pick<TaskRecord, 'id' | 'counts' | 'outcomes'>;
  /** The what-if that it plays, compared with the round that raised the question. */
  readonly whatIf?: WhatIfView;
  /** How often its cluster has played this task, or a round without one, this one included. */
  readonly attempt: number;
  /** Null unless its act had several clusters. */
  readonly cluster: number | null;
  /** Null if it has no result, or no recording. */
  readonly round: StoryRound | null;
  /** In a cluster's last round, if students switched its nodes off. */
  readonly dropOut?: Omit<DropOutRecord, 'cluster'>;
};

/** A hidden round has no colours, and all its strokes are in cell 0. */
export type StoryRound = Omit<RoundResult, 'strokes'> & {
  readonly picture: Picture;
  readonly isHidden: boolean;
  readonly cut: RoundCut;
  /** What its faults were and did. Missing if the round was stored without a review. */
  readonly finding?: Finding;
  readonly strokes: readonly PublicStroke[];
  /** For each group, how many of its cells were promised to somebody else too. */
  readonly promisedTwice: readonly number[];
  readonly merge: Merge | null;
};

export type Merge = {
  readonly at: number;
  /** Each merged cell with the group that kept it. None in a hidden round. */
  readonly winners: readonly (readonly [number, string])[];
  readonly cellsLeft: number;
  readonly brokenPromises: number;
  /** How the pairs of rivals did, and the class's rule. Null where the class did not merge in pairs, or vote. */
  readonly pairs: { readonly settled: number; readonly conflicting: number } | null;
  readonly ruling: Ruling | null;
};

/** A lesson's scene with its caption, or a turn of free play with the narrator's fact. */
export type Moment = { readonly at: number; readonly scene: Scene } & (
  | { readonly kind: 'scene'; readonly caption: string; readonly outcome: string | null }
  | { readonly kind: 'fact'; readonly phase: Phase; readonly fact: Fact }
);

/** A slide that the class has seen and that is the same for every cluster: a question's premise, or a run of bots. */
export type LessonStill = {
  readonly slide: number;
  /** How many of the chapter's moments come before it; null if it follows the result. */
  readonly after: number | null;
  /** The number of the question that it asks. */
  readonly question: number | null;
  /** The name of its run, in a lesson that has several. */
  readonly run: string | null;
  readonly caption: string;
  /** A question's given fact, or the rows of a table. */
  readonly lines: readonly string[];
  readonly outcome: string | null;
  readonly scene: Scene | null;
  readonly explanation?: SlideExplanation;
  /** Only in `resultStill`: why the expected answer came about. */
  readonly reason?: string;
};

export type ChapterStills = Pick<LessonChapter, 'stills' | 'resultStill' | 'summaryStill'>;

export type LessonChapter = ActChapterBase &
  TextScope & {
    readonly kind: 'lesson';
    /** The lesson's ID. */
    readonly lesson: string;
    readonly title: string;
    /** Only in a translation: the title under which its marks are kept. */
    readonly sourceTitle?: string;
    readonly moments: readonly Moment[];
    /** Missing, or empty, if the lesson's position was not stored. */
    readonly stills?: readonly LessonStill[];
    /** What goes with the chapter's result. Missing before that slide. */
    readonly resultStill?: LessonStill;
    /** What goes with the chapter's takeaway. Missing before that slide. */
    readonly summaryStill?: LessonStill;
    /** For each of its moments. Missing if none has one. */
    readonly explanations?: readonly (SlideExplanation | null)[];
    /** The number of the question that the lesson began with. */
    readonly prediction: number | null;
    /** Null unless the class reached the lesson's result. */
    readonly learned:
      | (LearnedLesson & { readonly definition: string | null; readonly takeaway: string | null })
      | null;
  };

export type FreePlayChapter = ActChapterBase & {
  readonly kind: 'free-play';
  /** The workload's title. */
  readonly workload: string;
  readonly moments: readonly Moment[];
  /** Of the cluster shown. Null if it met no partition, or tested nothing. */
  readonly tradeOff: TradeOff | null;
  /** What each reveal of that cluster said. Missing if there was none. */
  readonly verdicts?: readonly Verdict[];
  /** Of all clusters that played this system. Null until the act is over. */
  readonly totals: Pick<ActResult, 'clusters' | 'writes' | 'conflicts'> | null;
};

export type ComparisonChapter = ActChapterBase & {
  readonly kind: 'comparison';
  /** A hidden one has no cells, and each of its runs has `errorCellCount`. */
  readonly comparison: Omit<Comparison, 'runs'> & { runs: (Comparison['runs'][number] & StoryRun)[] };
  readonly isHidden: boolean;
  readonly choices: readonly SystemChoice[];
};

/** A round on a board that tells its own story. */
export type BoardChapter<B extends RoundBoardId = RoundBoardId> = ActChapterBase & {
  readonly kind: 'board';
  readonly board: B;
  readonly setup: SetupId | null;
  readonly content: Boards[B]['chapter'];
  readonly scope: RoundScope | null;
};

/** One student's part in a story. Only their seat token or their link gets it. */
export type OwnStory = {
  /** The class's ID. */
  readonly id: string;
  readonly name: string;
  /** The end of the value of each of their strokes. */
  readonly painter: string;
  /** With their answers and marks. */
  readonly questions: readonly PastQuestion[];
  /** Their row of the class's marks. */
  readonly marks: OwnMarks;
  /** How many questions had been asked when they last joined. They may have answered those before they left. */
  readonly questionsBefore: number;
  /** One for each chapter in which they had a seat. */
  readonly parts: readonly OwnPart[];
  /** How many students the class has. */
  readonly classSize: number;
  /** Some parts wait for a replay. */
  readonly isPreparing: boolean;
};

export type OwnPart = {
  readonly chapter: string;
  /** Of their own cluster, which need not be the one that the chapter shows. */
  readonly recording: string;
  /** In a round, the node that sent their requests. Otherwise their last seat. */
  readonly node: NodeId;
  /** In a lesson or free play that shows another cluster: what this student sees instead. */
  readonly cluster?: Pick<
    FreePlayChapter,
    'state' | 'system' | 'workload' | 'moments' | 'tradeOff' | 'verdicts'
  >;
  /** In a round. `index`: among the round's strokes. */
  readonly strokes?: readonly (OwnStroke & { readonly index: number })[];
  readonly merge?: OwnMerge;
  /** In a task of Three regions, if they made one. */
  readonly plan?: number;
  /** In a round on etcd whose quorum was recorded. */
  readonly part?: NodePart;
  /** In a round, and after a reveal in free play: why their requests fared as they did. */
  readonly reasons?: readonly Reason[];
  /** In a comparison: each stroke's outcome on each system. */
  readonly outcomes?: readonly {
    readonly cell: number;
    readonly group: string;
    readonly outcomes: readonly StrokeOutcome[];
  }[];
  /** In a board's chapter. */
  readonly content?: Boards[RoundBoardId]['ownChapter'];
  /** In free play: their node's latest requests. */
  readonly requests?: readonly NodeRequest[];
};

/** A node during a partition. `leader`: of its side. `reached`: how many of the `voters` that side had. */
export type NodePart = {
  readonly role: 'leader' | 'former-leader' | 'elected' | 'follower' | 'leaderless' | 'cache';
  readonly leader: NodeId | null;
  readonly reached: number;
  readonly voters: number;
};

/** `pair`: how their own pair ended; null if they had none, or it was left to the rule. */
export type OwnMerge = RuleCost & {
  readonly keptCells: readonly number[];
  readonly pair: 'kept' | 'gave' | 'conflict' | null;
};

/** `fate` is null for a read. */
export type NodeRequest = { readonly operation: OperationRecord; readonly fate: Fate | null } & Pick<
  RequestTruth,
  'truth' | 'cause'
>;
