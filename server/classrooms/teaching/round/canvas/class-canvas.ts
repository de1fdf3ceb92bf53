import { RoundReviews } from './round-reviews.ts';
import { isMerging, type CanvasRound } from '#shared/boards/canvas/round.ts';
import { isRevealed, takesRequests } from '#shared/round/phases.ts';
import type { Use } from '#shared/boards/canvas/votes.ts';
import { findRegionsSetup, TASK_IDS } from '#shared/boards/canvas/regions/setups.ts';
import { nextSetupAfter } from '#shared/boards/canvas/setups.ts';
import type { OperationRequest } from '#shared/sim/operation.ts';
import type { CanvasCue } from '#shared/wire/canvas.ts';
import type { ClientPayload } from '#shared/wire/events.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import type { Cluster } from '../../../../clusters/cluster.ts';
import { refusal, type RequestResult } from '../../../../clusters/recording/request-result.ts';
import { Cancelled } from '../../../../jobs/errors.ts';
import { describeError, type Log } from '../../../../monitoring/log.ts';
import { BackgroundCheck } from '../../background-check.ts';
import type { Student } from '../board.ts';
import type { RoundHost } from '../round-host.ts';
import { CanvasRounds, type CanvasRoundDeps } from './canvas-rounds.ts';
import { ClusterPicture } from './cluster-picture.ts';
import { Comparisons, type ComparisonDeps } from './comparisons.ts';
import { DropOut } from './drop-out.ts';
import { CellMerges } from './merge/cell-merges.ts';
import { STROKE_REF_PREFIX } from './painters.ts';
import { RegionTasks } from './regions/region-tasks.ts';
import { RoundRecorder } from './round-recorder.ts';
import { systemChoiceQuestion } from './system-choice.ts';
import { CLUSTER_STARTING } from '../refusals.ts';
import { NOT_COMPARED, NOT_PAINTING, NO_CANVAS, SETTLING } from './refusals.ts';

export interface ClassCanvasDeps extends CanvasRoundDeps, ComparisonDeps {
  readonly log: Log;
  /** Students' views may have changed. */
  readonly onChange: () => void;
}

/** Virtual milliseconds. */
const STARTUP_MS = 5000;

/** The shared canvas: admits students' strokes by the round's phase, and does its background work. */
export class ClassCanvas implements RoundHost {
  readonly rounds: CanvasRounds;
  readonly comparisons: Comparisons;
  readonly reviews: RoundReviews;
  readonly dropOut: DropOut;
  readonly merges: CellMerges;
  readonly tasks: RegionTasks;
  readonly #deps: ClassCanvasDeps;
  readonly #pictures = new WeakMap<Cluster, ClusterPicture>();
  readonly #recorder: RoundRecorder;
  readonly #reconciliation: BackgroundCheck;

  constructor(deps: ClassCanvasDeps) {
    this.#deps = deps;
    this.rounds = new CanvasRounds(deps);
    this.comparisons = new Comparisons(deps);
    this.reviews = new RoundReviews(deps);
    this.dropOut = new DropOut({ ...deps, rounds: this.rounds });
    this.merges = new CellMerges({
      ...deps,
      rounds: this.rounds,
      resultIn: (cluster, round) => this.pictureIn(cluster, round).result,
    });
    this.tasks = new RegionTasks({ ...deps, rounds: this.rounds });
    this.#recorder = new RoundRecorder({
      history: deps.history,
      resultIn: (cluster, round) => this.pictureIn(cluster, round).result,
    });
    this.#reconciliation = new BackgroundCheck(deps.clock);
  }

  get isCatchingUp(): boolean {
    return this.rounds.current !== null && this.rounds.isCatchingUp;
  }

  reconcile(): Promise<void> {
    return this.rounds.reconcile();
  }

  /** Throws StoreError and OutcomeUnknown. */
  async run({ move, picture, pairsOnly }: CanvasCue, ref: string): Promise<RequestResult<object>> {
    const round = this.rounds.current;
    if (round === null) return NO_CANVAS;
    if (move === 'switch-bot-off' || move === 'switch-bot-on')
      return this.dropOut.switchBot(move === 'switch-bot-on', ref);
    if (move === 'vote-seats') return this.#askSystemChoice('seats', round, picture);
    if (move === 'vote-drawing') return this.#askSystemChoice('drawing', round, picture);
    if (move === 'vote-rule') return this.merges.openVote(round, picture);
    if (move === 'compare') this.comparisons.allowRetry();
    if (move === 'show-plans') this.tasks.allowRetry();
    if (move === 'merge' && pairsOnly === true && picture === round.picture.number)
      for (const cluster of this.#deps.act.clusters) await this.merges.beginPairsOnly(cluster, round);
    const result = await this.rounds.move(move, picture);
    await this.#logFailure(this.dropOut.finish());
    for (const cluster of this.#deps.act.clusters) {
      await this.#logFailure(this.#recorder.update(cluster, this.rounds.current ?? round));
      await this.#logFailure(this.merges.prepare(cluster, this.rounds.current ?? round));
    }
    return result;
  }

  pictureIn(cluster: Cluster, round: CanvasRound): ClusterPicture {
    const known = this.#pictures.get(cluster);
    if (known?.picture.number === round.picture.number && known.picture.size === round.picture.size)
      return known;
    const created = new ClusterPicture(cluster, round, this.#deps.clock);
    this.#pictures.set(cluster, created);
    return created;
  }

  async paint(
    { cluster, person, node }: Student,
    { picture, cell }: ClientPayload<'paint'>,
  ): Promise<RequestResult<object>> {
    const round = this.rounds.current;
    if (round?.picture.number !== picture) return NOT_PAINTING;
    if (round.phase === 'paint' && round.task?.isSettling === true) return SETTLING;
    const { now, plan, world } = cluster.sequencer.simulation;
    // Before a new cluster's first election, a stroke would fail on a healthy network. Phones retry this refusal.
    if (round.phase === 'warm-up' && now < STARTUP_MS && plan.system.hasLeader) {
      const { hub, leader } = world.view(node);
      if ((hub === undefined ? world.leader : leader) === null) return CLUSTER_STARTING;
    }
    const { painters } = this.pictureIn(cluster, round);
    // A retry gets its acknowledgement even after the round.
    return takesRequests(round.phase) || painters.hasPainted(person, cell)
      ? painters.paint(person, node, cell)
      : NOT_PAINTING;
  }

  /** A student's own write would bypass the round and the budget. */
  refuseRequest(ref: string, { kind }: OperationRequest): Refusal | null {
    if (this.rounds.current === null) return null;
    if (ref.startsWith(STROKE_REF_PREFIX))
      return refusal('refused', 'ref: this request ID belongs to the canvas');
    return kind === 'read' ? null : refusal('refused', 'kind: on the canvas, write by painting a cell');
  }

  tick(cluster: Cluster, now: number): void {
    const round = this.rounds.current;
    if (round === null || cluster.ended) return;
    // Repeats a change of phase that the store refused.
    this.#reconciliation.runIfDue(now, () => this.#logFailure(this.rounds.reconcile()));
    void this.#logFailure(this.#recorder.update(cluster, round));
    void this.#logFailure(this.reviews.update(cluster, round));
    void this.#logFailure(this.tasks.update(cluster, round));
    if (round.needsRestart === true) void this.#logFailure(this.dropOut.finish());
    if (round.phase === 'drop-out')
      void this.#logFailure(this.dropOut.keepPainting(round, this.pictureIn(cluster, round).painters));
    else if (takesRequests(round.phase) && round.hasBots && round.task?.isSettling !== true)
      void this.#logFailure(this.pictureIn(cluster, round).painters.paintWithBot(round));
    if (!isRevealed(round.phase)) return;
    this.#refresh(cluster, round);
    // After the last round, the replays run while the class looks at its results.
    const isDue = round.phase === 'compare' || isLastRound(cluster, round);
    if (isDue && cluster === this.#deps.act.first.cluster)
      void this.#logFailure(this.comparisons.prepare(cluster, round.picture));
  }

  async #askSystemChoice(use: Use, round: CanvasRound, picture: number): Promise<RequestResult<object>> {
    if (round.phase !== 'compare' || round.picture.number !== picture) return NOT_COMPARED;
    return this.#deps.polls.ask(systemChoiceQuestion(use, picture), `canvas-${use}-${picture}`);
  }

  #refresh(cluster: Cluster, round: CanvasRound): void {
    const picture = this.pictureIn(cluster, round);
    const before = picture.result;
    if (!picture.refresh()) return;
    void this.#logFailure(this.merges.advance(cluster, round));
    // A merge also shows who is absent, and whether the network is cut.
    if (picture.result !== before || isMerging(round.phase)) this.#deps.onChange();
  }

  #logFailure(work: Promise<void>): Promise<void> {
    return work.catch((error: unknown) => {
      if (!(error instanceof Cancelled))
        this.#deps.log.warn(describeError(error), 'failed to update the canvas');
    });
  }
}

function isLastRound({ sequencer }: Cluster, { task }: CanvasRound): boolean {
  const { header } = sequencer.simulation;
  return findRegionsSetup(header.setup) === null
    ? nextSetupAfter(header) === null
    : task?.id === TASK_IDS.at(-1);
}
