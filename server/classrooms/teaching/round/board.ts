import type { Boards, RoundBoardId, SetupId } from '#shared/boards/boards.ts';
import type { Round } from '#shared/boards/stored-round.ts';
import type { NodeId, OperationRequest } from '#shared/sim/operation.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import type { Clock } from '../../../base/clock.ts';
import type { Cluster } from '../../../clusters/cluster.ts';
import type { RequestResult } from '../../../clusters/recording/request-result.ts';
import type { PersonId } from '../../../clusters/seats/connection.ts';
import type { Jobs } from '../../../jobs/pool.ts';
import type { Log } from '../../../monitoring/log.ts';
import type { Store } from '../../../stores/store.ts';
import type { CurrentAct } from '../../acts/current-act.ts';
import type { NodeAddress } from '../../state/classroom-state.ts';
import type { StoredClassroom } from '../../state/stored-classroom.ts';
import type { Polls } from '../polls.ts';

/** A request ID that starts with this republishes no view, which would cost a large class too much at every tap. */
export const BOARD_REF_PREFIX = 'board-';

export type Student = { readonly cluster: Cluster; readonly person: PersonId; readonly node: NodeId };

export interface BoardDeps {
  readonly stored: Pick<StoredClassroom, 'history' | 'roster' | 'questions'>;
  readonly act: CurrentAct;
  readonly polls: Polls;
  readonly store: Store;
  readonly jobs: Jobs;
  readonly clock: Clock;
  readonly log: Log;
  /** Views may have changed. A change of the stored state reports itself. */
  readonly onChange: () => void;
}

type State<B extends RoundBoardId> = Boards[B]['state'];

export interface BoardContext<B extends RoundBoardId> extends BoardDeps {
  /** Null in free play. */
  readonly setup: SetupId | null;
  /** Stores a new state, unless round `number` is over. `change` runs in the file's write queue. Throws StoreError. */
  update(number: number, change: (round: Round<B>) => State<B> | Refusal): Promise<RequestResult<object>>;
}

/** A board during one act. Whatever it keeps in memory must follow from the stored round and the recordings. */
export interface ServerBoard<B extends RoundBoardId> {
  /** The state with which the act opens. */
  open(): State<B>;
  /** The state with which a phase begins, whatever led there. A new round has another number than `before`. */
  enter?(round: Round<B>, before: Round<B>): State<B>;
  /** A cut after the reveal begins the next round. Otherwise the results stay. */
  readonly restartsAtCut?: boolean;
  /** Phones are not told of cuts and heals: for them, the warm-up lasts until the reveal. */
  readonly hidesNetwork?: boolean;
  /** Holds the reveal back after a heal. */
  isCatchingUp(round: Round<B>): boolean;
  /** One of the teacher's moves, not yet validated. */
  move?(round: Round<B>, move: object): Promise<RequestResult<object>>;
  /** A student's request for this round, not yet validated, in any phase. */
  request?(round: Round<B>, student: Student, request: object): Promise<RequestResult<object>>;
  /** Without it, students may also send any `operate`. */
  refuseOperate?(round: Round<B>, request: OperationRequest): Refusal | null;
  /** For bots and replays: called on each tick of each cluster, also while an earlier call runs. Failures are logged. */
  tick?(round: Round<B>, cluster: Cluster): Promise<void>;
  /** Walls have no secret, so this is public. */
  view(round: Round<B>): Boards[B]['view'];
  /** Called for each student at each update. Before the reveal, it tells nothing that their node cannot know. */
  ownView(round: Round<B>, student: Student): Boards[B]['ownView'];
}

/** A board's chapters, from its stored round alone. They have nobody's name, and nothing that is not revealed yet. */
export interface BoardStory<B extends RoundBoardId> {
  chapters(round: Round<B>): readonly Boards[B]['chapter'][];
  /** `index`: among the chapters. */
  ownPart(round: Round<B>, index: number, person: PersonId, place: NodeAddress): Boards[B]['ownChapter'];
}

export interface BoardModule<B extends RoundBoardId> {
  create(context: BoardContext<B>): ServerBoard<B>;
  /** Without it, the story tells the act as free play. */
  readonly story?: BoardStory<B>;
}
