import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { fatesOf } from '#shared/analysis/fates/fates.ts';
import type { Fates } from '#shared/analysis/fates/model.ts';
import type { Picture } from '#shared/boards/canvas/picture.ts';
import { resultOf, type PictureResult } from '#shared/boards/canvas/results.ts';
import type { CanvasRound } from '#shared/boards/canvas/round.ts';
import { strokesIn, type Stroke } from '#shared/boards/canvas/strokes.ts';
import type { Clock } from '#server/base/clock.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import { Painters } from './painters.ts';

/** The pause between two results, in real milliseconds. It also paces a merge. */
const REFRESH_MS = 300;
/** A large class's fates take long while it merges, so they are reused for this multiple of their cost. */
const FATES_COST_FACTOR = 10;

/** One picture in one cluster. All of it can be rebuilt from the recording. */
export class ClusterPicture {
  readonly picture: Picture;
  readonly painters: Painters;
  readonly #cluster: Cluster;
  readonly #clock: Clock;
  #result: PictureResult | null = null;
  #strokes: { readonly moment: string; readonly all: readonly Stroke[] } | null = null;
  #dueAt = -Infinity;
  #fates: { readonly fates: Fates; readonly expiresAt: number } | null = null;

  constructor(cluster: Cluster, { picture, budget }: CanvasRound, clock: Clock) {
    this.picture = picture;
    this.painters = new Painters(cluster, picture, budget);
    this.#cluster = cluster;
    this.#clock = clock;
  }

  /** The strokes with their answers so far. It is the same array until the cluster moves on. */
  get strokes(): readonly Stroke[] {
    const { world, seq, now } = this.#cluster.sequencer.simulation;
    const moment = `${seq} ${now}`;
    if (this.#strokes?.moment !== moment)
      this.#strokes = { moment, all: strokesIn(world.operations, this.picture) };
    return this.#strokes.all;
  }

  /** Read it only from the reveal on. The first reading is kept, and the round is stored with it. */
  get result(): PictureResult {
    return (this.#result ??= resultOf(this.#cluster.sequencer.simulation, this.picture));
  }

  /** Returns false if it is too soon. During a partition the result stays, or phones would learn of the other side. */
  refresh(): boolean {
    const { simulation } = this.#cluster.sequencer;
    if (this.#clock.now() < this.#dueAt) return false;
    if (!isPartitioned(simulation.world))
      this.#result = resultOf(simulation, this.picture, this.#recentFates());
    this.#dueAt = this.#clock.now() + REFRESH_MS;
    return true;
  }

  #recentFates(): Fates {
    const start = this.#clock.now();
    if (this.#fates === null || start >= this.#fates.expiresAt) {
      const fates = fatesOf(this.#cluster.sequencer.simulation);
      this.#fates = { fates, expiresAt: start + FATES_COST_FACTOR * (this.#clock.now() - start) };
    }
    return this.#fates.fates;
  }
}
