import { faultKindOf } from '#shared/analysis/network/account.ts';
import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { hasSlowLinks } from '#shared/analysis/network/links.ts';
import type { BoardId, SetupId } from '#shared/boards/boards.ts';
import { isRoundOn, type Round } from '#shared/boards/stored-round.ts';
import type { Entry } from '#shared/engine/command.ts';
import { FULL_MEMBERS_MAX } from '#shared/round/class-size.ts';
import {
  isRevealed,
  type CutTime,
  PHASE_ORDER,
  PHASES,
  type Phase,
  type PhaseMove,
} from '#shared/round/phases.ts';
import { stepOfPhase } from '#shared/round/steps.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import type { RequestResult } from '#server/clusters/recording/request-result.ts';
import { Cancelled } from '#server/jobs/errors.ts';
import { describeError } from '#server/monitoring/log.ts';
import type { Act } from '../../state/classroom-state.ts';
import { BackgroundCheck } from '../background-check.ts';
import { boardViewOf } from './board-view.ts';
import type { BoardDeps, BoardModule, RoundControl, ServerBoard } from './board.ts';
import { openingPhaseOf } from '../../state/opening-phase.ts';
import {
  CATCHING_UP,
  NOT_REVEALED,
  OTHER_ACT,
  OTHER_ROUND,
  ROUND_NOT_PLAYED,
  STILL_PARTITIONED,
} from './refusals.ts';
import { changesNetwork, StepLog, type RoundPosition } from './step-log.ts';

/** Longer than a teacher talks about one step, and shorter than the time until an absent student's seat is freed. */
const IDLE_AFTER_MS = 30 * 60_000;

/** Hosts one act's board, and owns the phase of its round. Asynchronous methods throw StoreError. */
export class Rounds<B extends BoardId = BoardId> implements RoundControl<B> {
  /** The act's number. */
  readonly act: number;
  readonly setup: SetupId | null;
  readonly board: ServerBoard<B>;
  readonly #deps: BoardDeps;
  readonly #firstCluster: string;
  readonly #opening: Round<B>;
  readonly #reconciliation: BackgroundCheck;
  readonly #stepLog: StepLog;
  /** When a student or the teacher last acted, in real milliseconds. A restart forgets it. */
  #actedAt: number;

  constructor(deps: BoardDeps, id: B, module: BoardModule<B>) {
    const { history, roster } = deps.stored;
    this.act = history.number;
    this.setup = history.current.setup ?? null;
    this.#deps = deps;
    this.#actedAt = history.current.round === undefined ? deps.clock.wall() : -Infinity;
    this.#firstCluster = deps.act.first.cluster.id;
    this.#reconciliation = new BackgroundCheck(deps.clock);
    this.#stepLog = new StepLog(deps.act.first.cluster);
    this.board = module.create({
      ...deps,
      setup: this.setup,
      rounds: this,
      update: (number, change) =>
        this.change((round) => {
          const state = round.number === number ? change(round) : OTHER_ROUND;
          return isRefusal(state) ? state : { ...round, state };
        }),
    });
    this.#opening = {
      board: id,
      number: 1,
      phase: openingPhaseOf(id, history.current, this.act),
      // In a large class, the empty nodes are only a reserve for latecomers.
      hasBots: roster.size <= FULL_MEMBERS_MAX,
      ...this.board.open(),
    };
  }

  get current(): Round<B> {
    return this.#roundIn(this.#deps.stored.history.all[this.act - 1]);
  }

  get position(): RoundPosition {
    return this.#positionOf(this.current);
  }

  get isOver(): boolean {
    return this.#deps.stored.history.number !== this.act;
  }

  get isCut(): boolean {
    return this.#deps.act.clusters.some(({ sequencer }) => isPartitioned(sequencer.simulation.world));
  }

  /** Bots rest while nobody is there, and while the teacher looks back from a round in which nobody has played yet. */
  get isIdle(): boolean {
    const { sequence, history } = this.#deps.stored;
    if (history.current.sittings === undefined && sequence.lookingAt !== null) return true;
    return this.#deps.clock.wall() - this.#actedAt > IDLE_AFTER_MS;
  }

  /** Whether the class is waiting for the reveal after a heal. */
  get isCatchingUp(): boolean {
    const round = this.#afterNetwork(this.current);
    return round.phase === 'catch-up' && this.board.isCatchingUp(round);
  }

  /** What a cluster's phones are told about the time of the cut. Empty outside it, and where the board hides it. */
  cutTimeIn({ id }: Cluster): CutTime {
    const cutAt = this.#deps.stored.history.all[this.act - 1]?.cutTimes?.[id];
    const isTold = this.current.phase === 'paint' && this.board.hidesNetwork !== true;
    return isTold && cutAt !== undefined ? { cutAt } : {};
  }

  /** This host, if its board is one of those that `isOne` accepts. */
  on<Some extends BoardId>(isOne: (board: BoardId) => board is Some): Rounds<Some> | undefined {
    return isOne(this.#opening.board) ? (this as Rounds as Rounds<Some>) : undefined;
  }

  async reconcile(): Promise<void> {
    const round = this.current;
    const isNew = round === this.#opening && this.board.opensUnstored !== true;
    if (isNew || this.#afterNetwork(round) !== round) await this.change((now) => this.#afterNetwork(now));
    if (!this.isOver) await this.board.reconciled?.(this.current);
  }

  /** Call it for each of a student's requests and the teacher's cues. */
  noteAction(): void {
    this.#actedAt = this.#deps.clock.wall();
  }

  /** Call it when entries have been applied to one of the act's clusters. */
  noteEntries(cluster: Cluster, entries: readonly Entry[]): void {
    const first = entries.find(changesNetwork);
    if (first === undefined) return;
    this.noteAction();
    this.#stepLog.noteNetworkChange(cluster, first);
    this.board.networkChanged?.(cluster);
  }

  /** `now`: real milliseconds. */
  tick(cluster: Cluster, now: number): void {
    if (cluster.ended) return;
    // Repeats a change of phase that the store refused.
    this.#reconciliation.runIfDue(now, () => this.reconcile().catch(this.#logFailure));
    this.board.tick?.(this.current, cluster).catch(this.#logFailure);
  }

  afterMove(round: Round<B>, move: PhaseMove): Round<B> | Refusal {
    if (move === 'reveal' && isRevealed(round.phase)) return round;
    const latest = move === 'reveal' ? this.#afterNetwork(round) : round;
    const { phase, hadCrash = false, hadSlowLink = false } = latest;
    // No heal ends a round without a cut, so this move does. It may have to be repeated after the catch-up.
    if (move === 'reveal' && phase === 'warm-up' && (hadCrash || hadSlowLink))
      return { ...latest, phase: this.board.isCatchingUp(round) ? 'catch-up' : move };
    if (!PHASES[phase].moves.includes(move)) return move === 'reveal' ? ROUND_NOT_PLAYED : NOT_REVEALED;
    if (move === 'reveal' && this.board.isCatchingUp(round)) return CATCHING_UP;
    if (isRevealed(move)) return { ...round, phase: move };
    if (!this.isCut) return this.#begin(round, move);
    return move === 'warm-up' ? this.#begin(round, 'paint') : STILL_PARTITIONED;
  }

  async change(transition: (round: Round<B>) => Round<B> | Refusal): Promise<RequestResult<object>> {
    const { board } = this;
    let result: RequestResult<object> = { ok: true };
    await this.#deps.stored.history.changeCurrent((act) => {
      const before = this.#roundIn(act);
      const next = act.clusters.includes(this.#firstCluster) ? transition(before) : OTHER_ACT;
      if (isRefusal(next)) {
        result = next;
        return {};
      }
      const isEntering = next.phase !== before.phase || next.number !== before.number;
      const round = isEntering && board.enter ? { ...next, state: board.enter(next, before) } : next;
      return {
        round,
        ...board.records?.(round, act),
        ...this.#stepEndsAfter(act, before, round),
        ...(isEntering && round.phase === 'paint' && { cutTimes: this.#clusterTimes() }),
      };
    });
    return result;
  }

  #clusterTimes(): Record<string, number> {
    const times = this.#deps.act.clusters.map(({ id, sequencer }) => [id, sequencer.simulation.now] as const);
    return Object.fromEntries(times);
  }

  #positionOf(round: Round<B>): RoundPosition {
    return { number: round.number, step: this.board.stepOf?.(round) ?? stepOfPhase(round.phase) };
  }

  #stepEndsAfter({ stepEnds = [] }: Act, before: Round<B>, round: Round<B>): Pick<Act, 'stepEnds'> {
    const [from, to] = [this.#positionOf(before), this.#positionOf(round)];
    if (from.step === to.step && from.number === to.number) return {};
    return {
      stepEnds: this.#stepLog.endsAfter(stepEnds, from, to, () =>
        boardViewOf(this.board, this.setup, before),
      ),
    };
  }

  #roundIn(act: Act | undefined): Round<B> {
    const round = act?.round;
    return isRoundOn(round, this.#opening.board) ? round : this.#opening;
  }

  /** Goes to a phase before the reveal. */
  #begin(before: Round<B>, phase: Phase): Round<B> {
    const round = withoutFaults(before);
    const state = this.board.begin?.(round, phase);
    const isNew = state !== undefined || PHASE_ORDER.indexOf(phase) < PHASE_ORDER.indexOf(round.phase);
    return { ...round, phase, number: round.number + Number(isNew), state: state ?? round.state };
  }

  #afterNetwork(round: Round<B>): Round<B> {
    const { isCut } = this;
    if (isCut && this.board.restartsAtCut?.(round) === true) return this.#begin(round, 'paint');
    const phase = PHASES[round.phase][isCut ? 'afterCut' : 'afterHeal'];
    if (phase !== undefined) return { ...withoutFaults(round), phase };
    if (round.phase !== 'warm-up') return round;
    const worlds = this.#deps.act.clusters.map(({ sequencer }) => sequencer.simulation.world);
    const isFirstCrash = round.hadCrash !== true && worlds.some((world) => faultKindOf(world).hasCrashes);
    const isFirstSlowLink =
      this.board.revealsSlowLinks === true && round.hadSlowLink !== true && worlds.some(hasSlowLinks);
    if (!isFirstCrash && !isFirstSlowLink) return round;
    return {
      ...round,
      ...(isFirstCrash && { hadCrash: true }),
      ...(isFirstSlowLink && { hadSlowLink: true }),
    };
  }

  readonly #logFailure = (error: unknown): void => {
    if (!(error instanceof Cancelled))
      this.#deps.log.warn(describeError(error), 'failed to update the round');
  };
}

function withoutFaults<B extends BoardId>({ hadCrash: _, hadSlowLink: __, ...round }: Round<B>): Round<B> {
  return round;
}

function isRefusal(value: unknown): value is Refusal {
  return typeof value === 'object' && value !== null && 'ok' in value && value.ok === false;
}
