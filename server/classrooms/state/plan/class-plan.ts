import { isTaught } from '#shared/plans/class-rows.ts';
import { isAsked, rowsOf } from '#shared/plans/rows.ts';
import { PLAN_ROWS_MAX, type TeachingPlan } from '#shared/plans/teaching-plan.ts';
import { isOwnQuestion } from '#shared/teaching/questions/question-events.ts';
import type { RowMove } from '#shared/wire/teaching-plan.ts';
import type { ClassroomFile } from '../classroom-file.ts';
import type { ClassroomState } from '../classroom-state.ts';
import { hasShownPage } from '../sequence/stored-sequence.ts';
import { withTitleOnly } from '../sequence/unused-entries.ts';
import { withChangedCopy } from './changed-copy.ts';
import {
  findRow,
  freshPlan,
  recordOf,
  stateOf,
  withLayerCleared,
  withLeftOut,
  withRecordChanged,
  withState,
} from './records.ts';
import { hasPagesLeft, withOpeningPage, withPageTurned } from './slide-pages.ts';
import { isOpeningLobby, withActBegun, withActRow, withPlanOnAct, withSlidesShown } from './starts.ts';
import type { StoredPlan } from './stored-plan.ts';

/** The plan of one classroom. Acts and questions start their rows in their own write: see `starts.ts`. */
export class ClassPlan {
  readonly #file: ClassroomFile;

  constructor(file: ClassroomFile) {
    this.#file = file;
  }

  /** Null until the instructor has stored a plan, or has started a part of the core course. */
  get current(): StoredPlan | null {
    return this.#file.state.plan ?? null;
  }

  /** Call it for a new class, before it is saved. */
  beginFirstAct(): void {
    this.#file.migrate((state) => withActBegun(state, undefined));
  }

  /**
   * Under the same plan ID the class keeps its place, unless it `restarts`. `item` is started. Resolves to false, and
   * changes nothing, if the plan would be too long with the rows that the class has been taught.
   */
  async set(teachingPlan: TeachingPlan, restarts: boolean, item?: string): Promise<boolean> {
    let fits = true;
    await this.#file.change((state) => {
      const kept = !restarts && state.plan?.teachingPlan.id === teachingPlan.id ? state.plan : null;
      const {
        isImplied: _,
        hasPredecessor: _predecessor,
        ...plan
      } = kept ? withChangedCopy(kept, teachingPlan) : freshPlan(teachingPlan);
      fits = rowsOf(plan.teachingPlan).length <= PLAN_ROWS_MAX;
      if (!fits) return state;
      const isWaiting = kept === null && isOpeningLobby(state, plan);
      const beginsToAsk = teachingPlan.asksStudentIds === true && kept?.teachingPlan.asksStudentIds !== true;
      const changed = {
        ...state,
        ...(beginsToAsk && { asksStudentIds: true }),
        plan: isWaiting ? { ...plan, isInOpeningLobby: true as const } : plan,
      };
      const isNewClass = state.acts.length === 1 && state.questions.asked.length === 0;
      const named = isNewClass ? withPlanOnAct(changed) : changed;
      return item === undefined || isTaught(recordOf(plan, item)) ? named : withRowStarted(named, item);
    });
    return fits;
  }

  /** Starts slides, at `page` if that is given, or a row whose act is already on the wall. */
  start(item: string, page?: number): Promise<void> {
    return this.#file.append((state) => {
      const plan = state.plan && page !== undefined && withOpeningPage(state.plan, item, page);
      return withRowStarted(plan ? { ...state, plan } : state, item);
    });
  }

  endSlides(): Promise<void> {
    return this.#change((plan) => withLayerCleared(plan, 'slides', true));
  }

  /** Resolves to false, and changes nothing, if the row is gone or its state does not allow the move. */
  move(move: RowMove, id: string): Promise<boolean> {
    return move === 'finish-by-title'
      ? this.#finishByTitle(id)
      : this.#changeIfAllowed((plan) => withMove(plan, move, id));
  }

  /** Resolves to false, and changes nothing, if these slides are not on the wall or cannot turn to the page. */
  turnPage(id: string, page: number): Promise<boolean> {
    return this.#changeIfAllowed((plan) =>
      withPageTurned(plan, id, page, (earlier) => hasShownPage(this.#file.state.sequence, earlier)),
    );
  }

  /** Stops the clock. An unfinished round, lesson or PDF stays running, and other slides end. */
  finishForToday(): Promise<void> {
    return this.#change((plan) => {
      const { clock } = plan;
      return {
        ...(hasPagesLeft(plan) ? plan : withLayerCleared(plan, 'slides', true)),
        ...(clock && { clock: { ...clock, isStopped: true } }),
      };
    });
  }

  /** A student's answer or request was accepted. It does not wait for the write; if that fails, their next one tries again. */
  noteActivity(): void {
    const id = unusedActRowOf(this.#file.state);
    if (id === null) return;
    this.#file
      .appendSilently((state) =>
        state.plan !== undefined && unusedActRowOf(state) === id
          ? { ...state, plan: withRecordChanged(state.plan, id, { hasActivity: true }) }
          : state,
      )
      .catch(() => undefined);
  }

  async #finishByTitle(id: string): Promise<boolean> {
    let isOnWall = false;
    await this.#file.append((state) => {
      const { plan } = state;
      isOnWall = plan?.onWall.slides === id;
      if (plan === undefined || !isOnWall) return state;
      return {
        ...state,
        plan: withRecordChanged(plan, id, { state: 'done' }),
        sequence: withTitleOnly(state),
      };
    });
    return isOnWall;
  }

  async #changeIfAllowed(change: (plan: StoredPlan) => StoredPlan | null): Promise<boolean> {
    let isAllowed = false;
    await this.#change((plan) => {
      const changed = change(plan);
      isAllowed = changed !== null;
      return changed ?? plan;
    });
    return isAllowed;
  }

  #change(change: (plan: StoredPlan) => StoredPlan): Promise<void> {
    return this.#file.append((state) => {
      const plan = state.plan && change(state.plan);
      return plan === undefined || plan === state.plan ? state : { ...state, plan };
    });
  }
}

/** A question is only marked as done, because nothing asks it here. An item that the plan does not have starts nothing. */
function withRowStarted(state: ClassroomState, id: string): ClassroomState {
  const { plan } = state;
  const [row, act] = [plan && findRow(plan, id), state.acts.at(-1)];
  if (plan === undefined || row === undefined || act === undefined) return state;
  if (isAsked(row)) return { ...state, plan: withState(plan, id, 'done') };
  if (row.kind === 'pause') return { ...state, plan: withSlidesShown(plan, row) };
  return withPlanOnAct({ ...state, plan: withActRow(plan, row, act) });
}

function withMove(plan: StoredPlan, move: RowMove, id: string): StoredPlan | null {
  const rows = rowsOf(plan.teachingPlan);
  const index = rows.findIndex((row) => row.id === id);
  if (index < 0) return null;
  if (move === 'leave-out-earlier') return withLeftOut(plan, rows.slice(0, index));
  if (move === 'bring-back' && plan.onWall.slides === id) return withLayerCleared(plan, 'slides', false);
  const state = move === 'leave-out' ? 'left-out' : 'to-come';
  if (isTaught(recordOf(plan, id))) return null;
  return stateOf(plan, id) === state ? plan : withState(plan, id, state);
}

/** The running round or lesson, if nobody has taken part in it yet. An answer to a teacher's question is not part of it. */
function unusedActRowOf({ plan, questions }: ClassroomState): string | null {
  const record = plan && recordOf(plan, plan.onWall.act);
  const shown = questions.asked[questions.shown ?? -1];
  const isCovered = shown?.is === 'open' && isOwnQuestion(shown);
  return record?.state === 'running' && record.hasActivity !== true && !isCovered ? record.id : null;
}
