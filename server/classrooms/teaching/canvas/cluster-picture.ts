import type { Picture } from '../../../../shared/canvas/picture.ts';
import { hasCut, resultOf, type PictureResult } from '../../../../shared/canvas/results.ts';
import type { CanvasRound } from '../../../../shared/canvas/round.ts';
import type { Clock } from '../../../base/clock.ts';
import type { Cluster } from '../../../clusters/cluster.ts';
import { Painters } from './painters.ts';

/** The pause between two results: at least this many real milliseconds, and this multiple of their cost. */
const REFRESH = { minMs: 300, costFactor: 5 };

/** One picture in one cluster. All of it can be rebuilt from the recording. */
export class ClusterPicture {
  readonly picture: Picture;
  readonly painters: Painters;
  readonly #cluster: Cluster;
  readonly #clock: Clock;
  #result: PictureResult | null = null;
  #dueAt = -Infinity;

  constructor(cluster: Cluster, { picture, budget }: CanvasRound, clock: Clock) {
    this.picture = picture;
    this.painters = new Painters(cluster, picture, budget);
    this.#cluster = cluster;
    this.#clock = clock;
  }

  get result(): PictureResult {
    return (this.#result ??= resultOf(this.#cluster.sequencer.simulation, this.picture));
  }

  /** Returns false if it is too soon. During a partition the result stays, or phones would learn of the other side. */
  refresh(): boolean {
    const { simulation } = this.#cluster.sequencer;
    const start = this.#clock.now();
    if (start < this.#dueAt) return false;
    if (!hasCut(simulation.world)) this.#result = resultOf(simulation, this.picture);
    this.#dueAt = start + Math.max(REFRESH.minMs, REFRESH.costFactor * (this.#clock.now() - start));
    return true;
  }
}
