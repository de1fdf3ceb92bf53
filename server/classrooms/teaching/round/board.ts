import type { Table } from '#shared/base/table.ts';
import type { BoardId, Boards, CanvasBoardId, RoundBoardId, SetupId } from '#shared/boards/boards.ts';
import type { Round } from '#shared/boards/stored-round.ts';
import type { Phase, PhaseMove } from '#shared/round/phases.ts';
import type { StepId } from '#shared/round/steps.ts';
import type { NodeId, OperationRequest } from '#shared/sim/operation.ts';
import type { RoundScope } from '#shared/story/round-scope.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import type { Clock } from '#server/base/clock.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import type { RequestResult } from '#server/clusters/recording/request-result.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { Jobs } from '#server/jobs/pool.ts';
import type { Log } from '#server/monitoring/log.ts';
import type { Store } from '#server/stores/store.ts';
import type { CurrentAct } from '../../acts/current-act.ts';
import type { Act } from '../../state/classroom-state.ts';
import type { StoredClassroom } from '../../state/stored-classroom.ts';
import type { GuideQuestions } from '../guide-questions.ts';
import type { Polls } from '../polls.ts';
import type { ActStory } from './act-story.ts';
import type { CanvasData } from './canvas/canvas-data.ts';

/** A request ID that starts with this republishes no view, which would cost a large class too much at every tap. */
export const BOARD_REF_PREFIX = 'board-';
/** The same for the canvas's strokes, as released in recordings. */
export const STROKE_REF_PREFIX = 'stroke-';

export function isBoardRef(ref: string): boolean {
  return ref.startsWith(BOARD_REF_PREFIX) || ref.startsWith(STROKE_REF_PREFIX);
}

export type Student = { readonly cluster: Cluster; readonly person: PersonId; readonly node: NodeId };

/** By operation ID: a person, or a bot's node. Null if that is not known, so that it belongs to whoever sits at its node. */
export type Senders = ReadonlyMap<string, string | null>;

export interface BoardDeps {
  readonly stored: Pick<StoredClassroom, 'history' | 'roster' | 'questions' | 'wall' | 'sequence'>;
  readonly act: CurrentAct;
  readonly polls: Polls;
  readonly guide: GuideQuestions;
  readonly store: Store;
  readonly jobs: Jobs;
  readonly clock: Clock;
  readonly log: Log;
  /** Views may have changed. A change of the stored state reports itself. */
  readonly onChange: () => void;
}

type State<B extends BoardId> = Round<B>['state'];

/** A board on the protocol `round` validates its own moves and requests. */
type Data = {
  [B in RoundBoardId]: Boards[B] & { readonly move: object; readonly request: object };
} & Record<CanvasBoardId, CanvasData>;

/** Whatever is missing is as on any board: round 1, in the first phase that suits the act. */
export type Opening<B extends BoardId> = Pick<Round<B>, 'state'> &
  Partial<Pick<Round<B>, 'number' | 'phase' | 'hasBots'>>;

/** What a board can ask of its host. Asynchronous methods throw StoreError. */
export interface RoundControl<B extends BoardId> {
  readonly current: Round<B>;
  /** Another act has begun, so every change is refused. */
  readonly isOver: boolean;
  readonly isCut: boolean;
  /** The class has left the round, so the board sends no request of its own until somebody acts. */
  readonly isIdle: boolean;
  /** The round that a teacher's move leads to. It stores nothing. */
  afterMove(round: Round<B>, move: PhaseMove): Round<B> | Refusal;
  /** `transition` runs inside the file's write queue, so whatever is acknowledged is also stored. */
  change(transition: (round: Round<B>) => Round<B> | Refusal): Promise<RequestResult<object>>;
  /** Brings the round in line with the network, however it was cut or healed. */
  reconcile(): Promise<void>;
}

export interface BoardContext<B extends BoardId> extends BoardDeps {
  /** Null in free play. */
  readonly setup: SetupId | null;
  /** Not to be used before `open` has returned. */
  readonly rounds: RoundControl<B>;
  /** Stores a new state, unless round `number` is over. `change` runs in the file's write queue. Throws StoreError. */
  update(number: number, change: (round: Round<B>) => State<B> | Refusal): Promise<RequestResult<object>>;
}

/** A board during one act. Whatever it keeps in memory must follow from the stored round and the recordings. */
export interface ServerBoard<B extends BoardId> {
  /** The round with which the act opens. */
  open(): Opening<B>;
  /** The opening round is stored only once it changes. */
  readonly opensUnstored?: boolean;
  /** With it, every move to a phase before the reveal begins a new round, with this state. Otherwise only a move back does. */
  begin?(round: Round<B>, phase: Phase): State<B>;
  /** The state with which a phase begins, whatever led there. A new round has another number than `before`. */
  enter?(round: Round<B>, before: Round<B>): State<B>;
  /** What else the act stores whenever its round changes. */
  records?(round: Round<B>, act: Act): Partial<Act>;
  /** The steps that a round usually has, in order. */
  usualSteps(round: Round<B>): readonly StepId[];
  /** For a board whose steps do not follow from the phase alone. */
  stepOf?(round: Round<B>): StepId | null;
  /** Something was broken, repaired or moved in a cluster. */
  networkChanged?(cluster: Cluster): void;
  /** Whether a cut begins a new round. Otherwise the table of phases decides. */
  restartsAtCut?(round: Round<B>): boolean;
  /** The phase agrees with the network, and is stored. */
  reconciled?(round: Round<B>): Promise<void>;
  /** Phones are not told of cuts and heals: for them, the warm-up lasts until the reveal. */
  readonly hidesNetwork?: boolean;
  /** Its reveal says what slow or lossy links did, so they are enough for a round. */
  readonly revealsSlowLinks?: boolean;
  /** Holds the reveal back after a heal. */
  isCatchingUp(round: Round<B>): boolean;
  /** When the revealed round was played in a cluster, in virtual milliseconds. Without `until`, it lasts until now. */
  spanOf(round: Round<B>, cluster: Cluster): { readonly from: number; readonly until?: number | undefined };
  /** Who sent the revealed round's requests. Throws StoreError. */
  sendersOf(round: Round<B>, cluster: Cluster): Promise<Senders>;
  /** One of the teacher's moves. `ref`: the cue's request ID. */
  move?(round: Round<B>, move: Data[B]['move'], ref: string): Promise<RequestResult<object>>;
  /** A student's request, in any phase. */
  request?(round: Round<B>, student: Student, request: Data[B]['request']): Promise<RequestResult<object>>;
  /** Without it, students may also send any `operate`. */
  refuseOperate?(round: Round<B>, request: OperationRequest, ref: string): Refusal | null;
  /** A student's `operate` has been recorded as the operation `id`. */
  noteOperation?(student: Student, id: string): void;
  /** For bots and replays: called on each tick of each cluster, also while an earlier call runs. Failures are logged. */
  tick?(round: Round<B>, cluster: Cluster): Promise<void>;
  /** Another act has begun. */
  close?(): void;
  /** Walls have no secret, so this is public. */
  view(round: Round<B>): Data[B]['view'];
  /** Called for each student at each update. Before the reveal, it tells nothing that their node cannot know. */
  ownView(round: Round<B>, student: Student): Data[B]['ownView'];
}

/** A board's chapters, from its stored round alone. They have nobody's name, and nothing that is not revealed yet. */
export interface BoardStory<B extends RoundBoardId> {
  chapters(round: Round<B>): readonly Boards[B]['chapter'][];
  /** `index`: among the chapters. `sender`: the ID of their requests, which may be that of an earlier phone. */
  ownPart(round: Round<B>, index: number, person: PersonId, sender: PersonId): Boards[B]['ownChapter'];
  /** By person, the node that sent their requests in a chapter, if that was stored. */
  senderNodes(round: Round<B>, index: number): Readonly<Table<NodeId>> | undefined;
  /** Which requests a chapter tells, for its slow motions. Null if there is no such chapter. */
  scopeOf(round: Round<B>, index: number): RoundScope | null;
}

export interface BoardModule<B extends BoardId> {
  create(context: BoardContext<B>): ServerBoard<B>;
  /** Usually a `storedStory`. */
  readonly story: ActStory;
}
