import { isRoundBoard, ROUND_BOARDS, type RoundBoardId } from '#shared/boards/boards.ts';
import { boardOf } from '#shared/boards/setups.ts';
import type { Round } from '#shared/boards/stored-round.ts';
import { FULL_MEMBERS_MAX } from '#shared/round/class-size.ts';
import { isRevealed, PHASE_ORDER, type Phase } from '#shared/round/phases.ts';
import type { OperationRequest } from '#shared/sim/operation.ts';
import type { ClientPayload } from '#shared/wire/events.ts';
import type { OwnRoundView, RoundInfo } from '#shared/wire/own-round.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import type { RoundCue, RoundView } from '#shared/wire/round.ts';
import type { Cluster } from '../../../clusters/cluster.ts';
import type { RequestResult } from '../../../clusters/recording/request-result.ts';
import { Cancelled } from '../../../jobs/errors.ts';
import { describeError } from '../../../monitoring/log.ts';
import { BackgroundCheck } from '../background-check.ts';
import type { BoardDeps, ServerBoard, Student } from './board.ts';
import { moduleOf } from './boards.ts';
import { OTHER_ACT, OTHER_ROUND, OTHER_STEP } from './refusals.ts';
import type { RoundHost } from './round-host.ts';
import { Rounds } from './rounds.ts';

/** Returns the current act's rounds, or null in a lesson, on the canvas, and while one act replaces another. */
export function actRounds(deps: BoardDeps): () => ActRound | null {
  let last: { readonly act: number; readonly round: ActRound | null } | null = null;
  return () => {
    const { number, current } = deps.stored.history;
    if (last?.act === number) return last.round;
    if (!current.clusters.includes(deps.act.first.cluster.id)) return null;
    const headers = deps.act.clusters.map(({ sequencer }) => sequencer.simulation.header);
    const board = boardOf(current.setup, headers);
    const round = current.lesson === null && isRoundBoard(board) ? new ActRound(deps, board) : null;
    last = { act: number, round };
    return last.round;
  };
}

/** Connects one act's board to the phases, cues and requests of its rounds. Asynchronous methods throw StoreError. */
export class ActRound implements RoundHost {
  readonly #deps: BoardDeps;
  readonly #act: number;
  readonly #setup: RoundInfo['setup'];
  readonly #board: ServerBoard<RoundBoardId>;
  readonly #opening: Round;
  readonly #rounds: Rounds<Round>;
  readonly #reconciliation: BackgroundCheck;

  constructor(deps: BoardDeps, id: RoundBoardId) {
    const { history, roster } = deps.stored;
    this.#deps = deps;
    this.#act = history.number;
    this.#setup = history.current.setup ?? null;
    const board = moduleOf(id).create({
      ...deps,
      setup: this.#setup,
      update: (number, change) =>
        this.#change(number, (round) => {
          const state = change(round);
          return isRefusal(state) ? state : { ...round, state };
        }),
    });
    const [first, second = first] = ROUND_BOARDS[id].phases;
    this.#board = board;
    this.#opening = {
      board: id,
      number: 1,
      phase: first === 'lobby' && this.#act > 1 ? second : first,
      // In a large class, the empty nodes are only a reserve for latecomers.
      hasBots: roster.size <= FULL_MEMBERS_MAX,
      state: board.open(),
    };
    this.#rounds = new Rounds<Round>(history, deps.act, {
      read: ({ round }) => round ?? this.#opening,
      write(round, before) {
        const isEntering = round.phase !== before.phase || round.number !== before.number;
        return { round: isEntering && board.enter ? { ...round, state: board.enter(round, before) } : round };
      },
      begin: (round, phase) => ({
        ...round,
        phase,
        number: round.number + Number(isBefore(phase, round.phase)),
      }),
      beginsAtCut: ({ phase }) => board.restartsAtCut === true && isRevealed(phase),
      isCatchingUp: (round) => board.isCatchingUp(round),
    });
    this.#reconciliation = new BackgroundCheck(deps.clock);
  }

  get #round(): Round {
    return this.#deps.stored.history.all[this.#act - 1]?.round ?? this.#opening;
  }

  get isCatchingUp(): boolean {
    return this.#rounds.isCatchingUp;
  }

  view(): RoundView {
    const round = this.#round;
    const { hasBots, hadCrash } = round;
    return {
      ...this.#info(round),
      hasBots,
      ...(hadCrash === true && { hadCrash }),
      content: this.#board.view(round),
    };
  }

  ownView(student: Student): OwnRoundView {
    const round = this.#round;
    const phase = this.#board.hidesNetwork === true && !isRevealed(round.phase) ? 'warm-up' : round.phase;
    return { ...this.#info(round), phase, content: this.#board.ownView(round, student) };
  }

  async run({ act, round: number, move }: RoundCue): Promise<RequestResult<object>> {
    const round = this.#round;
    if (act !== this.#act) return OTHER_ACT;
    if (typeof move === 'object')
      return number === round.number ? (this.#board.move?.(round, move) ?? OTHER_STEP) : OTHER_ROUND;
    if (move === 'add-bots' || move === 'remove-bots')
      return this.#change(number, (now) => ({ ...now, hasBots: move === 'add-bots' }));
    if (!ROUND_BOARDS[round.board].phases.includes(move)) return OTHER_STEP;
    return this.#rounds.change((now) => {
      if (number === now.number) return now.phase === move ? now : this.#rounds.afterMove(now, move);
      // The cue that began this round may come again.
      return number < now.number && !isRevealed(move) ? now : OTHER_ROUND;
    });
  }

  async request(student: Student, payload: ClientPayload<'round-request'>): Promise<RequestResult<object>> {
    const round = this.#round;
    if (payload.act !== this.#act || payload.round !== round.number) return OTHER_ROUND;
    return this.#board.request?.(round, student, payload.request) ?? OTHER_STEP;
  }

  refuseOperate(request: OperationRequest): Refusal | null {
    return this.#board.refuseOperate?.(this.#round, request) ?? null;
  }

  /** Free play stores nothing before its first cut. */
  reconcile(): Promise<void> {
    return this.#rounds.reconcile(this.#setup !== null && this.#round === this.#opening);
  }

  tick(cluster: Cluster, now: number): void {
    if (cluster.ended) return;
    // Repeats a change of phase that the store refused.
    this.#reconciliation.runIfDue(now, () => this.reconcile().catch(this.#logFailure));
    this.#board.tick?.(this.#round, cluster).catch(this.#logFailure);
  }

  #info({ board, number, phase }: Round): RoundInfo {
    return { board, setup: this.#setup, number, phase };
  }

  #change(number: number, change: (round: Round) => Round | Refusal): Promise<RequestResult<object>> {
    const isCurrent = (round: Round): boolean =>
      this.#deps.stored.history.number === this.#act && round.number === number;
    return this.#rounds.change((round) => (isCurrent(round) ? change(round) : OTHER_ROUND));
  }

  readonly #logFailure = (error: unknown): void => {
    if (!(error instanceof Cancelled))
      this.#deps.log.warn(describeError(error), 'failed to update the round');
  };
}

function isBefore(phase: Phase, other: Phase): boolean {
  return PHASE_ORDER.indexOf(phase) < PHASE_ORDER.indexOf(other);
}

function isRefusal(value: unknown): value is Refusal {
  return typeof value === 'object' && value !== null && 'ok' in value && value.ok === false;
}
