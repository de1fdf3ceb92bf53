import { hasCut, type PictureResult } from '../../../../shared/canvas/results.ts';
import {
  roundCutOf,
  roundMergeOf,
  roundResultOf,
  type RoundRecord,
} from '../../../../shared/canvas/round-record.ts';
import { isRevealed, type CanvasRound } from '../../../../shared/canvas/round.ts';
import type { Cluster } from '../../../clusters/cluster.ts';
import type { ActHistory } from '../../state/act-history.ts';

export interface RoundRecorderDeps {
  readonly history: ActHistory;
  readonly resultIn: (cluster: Cluster, round: CanvasRound) => PictureResult;
}

/** An act keeps this many rounds. A cluster's earlier ones leave its story. */
const ROUNDS_MAX = 200;

/** Stores each round with its act as the wall showed it, for the class's story. */
export class RoundRecorder {
  readonly #deps: RoundRecorderDeps;
  /** For each cluster, the picture and faults or the result that were looked at last. */
  readonly #seen = new WeakMap<Cluster, string | PictureResult>();

  constructor(deps: RoundRecorderDeps) {
    this.#deps = deps;
  }

  /** Throws StoreError, and then tries again at the next call. */
  async update(cluster: Cluster, round: CanvasRound): Promise<void> {
    const { history } = this.#deps;
    const { rounds } = history.current;
    // An act that an earlier release began has unrecorded rounds, so its story replays all of them.
    if (rounds === undefined && cluster.sequencer.simulation.world.operations.length > 0) return;
    const isThis = (one: RoundRecord): boolean =>
      one.cluster === cluster.id && one.picture.number === round.picture.number;
    const record = this.#nextRecord(cluster, round, rounds?.find(isThis));
    if (record === null && rounds !== undefined) return;
    try {
      await history.changeCurrent(({ clusters, rounds: stored = [] }) => {
        if (!clusters.includes(cluster.id)) return {};
        if (record === null) return { rounds: stored };
        const index = stored.findIndex(isThis);
        return { rounds: index === -1 ? [...stored, record].slice(-ROUNDS_MAX) : stored.with(index, record) };
      });
    } catch (error) {
      this.#seen.delete(cluster);
      throw error;
    }
  }

  /** Null if there is nothing new. */
  #nextRecord(cluster: Cluster, round: CanvasRound, stored: RoundRecord | undefined): RoundRecord | null {
    const { simulation } = cluster.sequencer;
    const { phase, picture } = round;
    if (phase === 'paint' && hasCut(simulation.world)) {
      const faults = `${picture.number}: ${simulation.world.faults.map(({ id }) => id).join()}`;
      if (!this.#isNew(cluster, faults)) return null;
      const cut = roundCutOf(simulation, picture);
      // A partition that is healed link by link keeps the sides that it had.
      const isLesser = stored !== undefined && cut.sides.length < stored.cut.sides.length;
      return isLesser ? null : { cluster: cluster.id, picture, cut };
    }
    if (!isRevealed(phase) || stored === undefined) return null;
    const result = this.#deps.resultIn(cluster, round);
    if (!this.#isNew(cluster, result)) return null;
    if (stored.result === undefined)
      return phase === 'reveal' ? { ...stored, result: roundResultOf(result, simulation) } : null;
    const merge = roundMergeOf(stored.result, result.cells, simulation.now);
    return merge === null || merge.winners.join() === stored.merge?.winners.join()
      ? null
      : { ...stored, merge };
  }

  #isNew(cluster: Cluster, state: string | PictureResult): boolean {
    if (this.#seen.get(cluster) === state) return false;
    this.#seen.set(cluster, state);
    return true;
  }
}
