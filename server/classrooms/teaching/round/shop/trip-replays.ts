import { replayRound, startOfRound, type RoundReplays } from '../round-replays.ts';
import type { Control } from '../../../../../shared/analysis/control/controls.ts';
import type { Choice } from '../../../../../shared/boards/shop/design.ts';
import {
  shopStepsOf,
  untriedSteps,
  type ShopReplayResult,
  type ByChoice,
} from '../../../../../shared/boards/shop/replay.ts';
import { featureOfKey, type Trip } from '../../../../../shared/boards/shop/trip.ts';
import { entriesOf } from '../../../../clusters/cluster-recording.ts';
import type { Cluster } from '../../../../clusters/cluster.ts';
import type { BoardDeps } from '../board.ts';

/** `untried`: each feature on the choice that the class did not make. The controls have all of them on both. */
export type Replayed = RoundReplays<ByChoice> & { readonly untried: ByChoice };

const TRIES_MAX = 3;
/** Real milliseconds. */
const RETRY_AFTER_MS = 3000;

/** Replays one trip's errands in the job pool. */
export class TripReplays {
  readonly #deps: BoardDeps;
  readonly #cluster: Cluster;
  readonly #trip: Trip;
  /** `operations`: how many the cluster had, because a second partition brings more errands. */
  #last: { readonly operations: number; readonly replayed: Replayed } | null = null;
  #isRunning = false;
  #failures = 0;
  #dueAt = -Infinity;

  constructor(deps: BoardDeps, cluster: Cluster, trip: Trip) {
    this.#deps = deps;
    this.#cluster = cluster;
    this.#trip = trip;
  }

  /** False once there is a result, or the replays have been given up. */
  get isPending(): boolean {
    return this.result === null && this.#failures < TRIES_MAX;
  }

  /** Null until `prepare` has replayed all errands so far. */
  get result(): Replayed | null {
    return this.#last?.operations === this.#operations ? this.#last.replayed : null;
  }

  /** Starts the replays if they are due. Throws StoreError, and what `Jobs.run` throws. */
  async prepare(): Promise<void> {
    const { clock, onChange } = this.#deps;
    if (this.#isRunning || !this.isPending || clock.now() < this.#dueAt) return;
    this.#isRunning = true;
    try {
      this.#last = { operations: this.#operations, replayed: await this.#replayAll() };
    } catch (error) {
      this.#failures++;
      this.#dueAt = clock.now() + RETRY_AFTER_MS;
      throw error;
    } finally {
      this.#isRunning = false;
      onChange();
    }
  }

  get #operations(): number {
    return this.#cluster.sequencer.simulation.world.operations.length;
  }

  /** One job for each replay keeps a large class within the time limit. */
  async #replayAll(): Promise<Replayed> {
    const { store, jobs, clock } = this.#deps;
    const [{ header }, trip] = [this.#cluster.sequencer.simulation, this.#trip];
    const steps = shopStepsOf(await entriesOf(store, this.#cluster, clock), trip);
    const onBoth = async (control: Control | null): Promise<ByChoice> => {
      const replay = (choice: Choice): Promise<ShopReplayResult> => {
        const some = control === null ? untriedSteps(steps, trip, choice) : steps;
        return jobs.run('replayErrands', { header, trip, choice, steps: some, control }, [header.engine]);
      };
      return { cp: await replay('cp'), ap: await replay('ap') };
    };
    const from = startOfRound(this.#cluster, (key) => featureOfKey(key, trip) !== null);
    return { untried: await onBoth(null), ...(await replayRound(this.#deps, this.#cluster, from, onBoth)) };
  }
}
